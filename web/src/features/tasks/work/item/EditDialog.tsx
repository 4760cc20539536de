import { useState } from "react";
import { useFields } from "../../../../shared/state";
import { Field, FormDialog, Input, rejectFields, TextArea } from "../../../../shared/ui";
import { changeItem, type ItemProps, incomplete, TimeInput } from "../../../../shared/workitem";
import { t } from "../texts";

const names = ["name", "description", "dueDate", "expirationDate"] as const;

/** Changes an item's name, description and dates. Replacing a concurrent change needs a second save. */
export function EditDialog({ item, onChange, onClose }: ItemProps & { onClose: () => void }) {
  const [initial] = useState(item);
  const [seen, setSeen] = useState(item);
  const { values, set, bind } = useFields({
    name: item.name,
    description: item.description ?? "",
    dueDate: item.dueDate ?? "",
    expirationDate: item.expirationDate ?? "",
  });
  const save = () => {
    const edited = names.filter((name) => values[name] !== (initial[name] ?? ""));
    rejectFields({
      "/name": !values.name.trim() && t("required"),
      "/dueDate": values.dueDate === incomplete && t("incompleteDate"),
      "/expirationDate": values.expirationDate === incomplete && t("incompleteDate"),
    });
    return changeItem(item.id, (current) => {
      setSeen(current);
      const conflicts = edited.filter((name) => current[name] !== seen[name]);
      rejectFields(
        Object.fromEntries(conflicts.map((name) => [`/${name}`, t("conflict", { value: current[name] ?? "" })])),
      );
      return edited.length > 0 ? Object.fromEntries(edited.map((name) => [name, values[name] || null])) : undefined;
    }).then(onChange);
  };
  return (
    <FormDialog title={t("edit")} submitLabel={t("save")} onSubmit={save} onClose={onClose}>
      {(errors) =>
        names.map((name) => (
          <Field key={name} label={t(name)} optional={name !== "name"} error={errors[`/${name}`]}>
            {name === "name" ? (
              <Input {...bind(name)} />
            ) : name === "description" ? (
              <TextArea value={values[name]} onChange={({ target }) => set(name, target.value)} />
            ) : (
              <TimeInput value={values[name]} onChange={(time) => set(name, time)} />
            )}
          </Field>
        ))
      }
    </FormDialog>
  );
}
