import { useState } from "react";
import { api } from "../../../../shared/api";
import type { ContactList } from "../../../../shared/api/generated";
import { Checkbox, Field, FormDialog, Input, toast } from "../../../../shared/ui";
import { t as shared } from "../texts";
import { headingOf, typeHint } from "./fields";
import { t } from "./texts";

export function AddContactDialog({
  list,
  onAdded,
  onClose,
}: {
  list: ContactList;
  onAdded: () => void;
  onClose: () => void;
}) {
  const [values, setValues] = useState<Record<string, string>>({});
  const [first, setFirst] = useState(false);
  const add = async () => {
    const { added } = await api.post("/contact-lists/{id}/contacts", {
      path: { id: list.id },
      body: { contacts: [values], first },
    });
    toast(t(added > 0 ? "added" : "updated"));
    onAdded();
  };
  return (
    <FormDialog title={t("addContact")} submitLabel={shared("add")} onSubmit={add} onClose={onClose}>
      {(errors) => (
        <>
          {list.columns.map((column) => (
            <Field
              key={column.name}
              label={headingOf(column)}
              hint={typeHint(column)}
              error={errors[`/contacts/0/${column.name}`]}
            >
              <Input
                autoComplete="off"
                value={values[column.name] ?? ""}
                onChange={({ target }) => setValues({ ...values, [column.name]: target.value })}
              />
            </Field>
          ))}
          <Checkbox label={t("first")} hint={t("firstHint")} checked={first} onChange={setFirst} />
        </>
      )}
    </FormDialog>
  );
}

export function EraseDialog({ onErased, onClose }: { onErased: () => void; onClose: () => void }) {
  const [address, setAddress] = useState("");
  const erase = async () => {
    const { contacts } = await api.post("/contact-erasures", { body: { address: address.trim() } });
    toast(t("erased", { count: contacts }));
    onErased();
  };
  return (
    <FormDialog
      danger
      title={t("erase")}
      description={t("eraseHint")}
      submitLabel={t("eraseSubmit")}
      onSubmit={erase}
      onClose={onClose}
    >
      {(errors) => (
        <Field label={t("eraseAddress")} error={errors["/address"]}>
          <Input autoComplete="off" value={address} onChange={({ target }) => setAddress(target.value)} />
        </Field>
      )}
    </FormDialog>
  );
}
