import { useRef, useState } from "react";
import type { WorkItem } from "../../../../shared/api/generated";
import { useFields } from "../../../../shared/state";
import { Checkbox, Field, FormDialog, Input, ProgressBar, rejectFields } from "../../../../shared/ui";
import { incomplete, TimeInput } from "../../../../shared/workitem";
import { statusesOf, useDirectory } from "../directory";
import { NamedSelect } from "../NamedSelect";
import { t } from "../texts";
import { type ActionName, actions, type Outcome, perform } from "./actions";

interface ActionDialogProps {
  name: ActionName;
  items: readonly WorkItem[];
  onDone: (outcomes: Outcome[]) => void;
  onClose: () => void;
}

export const priorityProblem = (text: string) => !/^\s*-?\d{1,9}\s*$/.test(text) && t("wholeNumber");

/** Asks for an action's value and applies it until the dialog is closed. A single item's refusal appears in the form. */
export function ActionDialog({ name, items, onDone, onClose }: ActionDialogProps) {
  const { field } = actions[name];
  const only = items.length === 1 ? items[0] : undefined;
  const initial = field === "priority" || field === "dueDate" ? String(only?.[field] ?? "") : "";
  const { values, set, bind } = useFields({ value: initial, force: false, reason: "" });
  const [progress, setProgress] = useState(0);
  const isClosed = useRef(false);
  const close = () => {
    if (!isClosed.current) onClose();
    isClosed.current = true;
  };
  const submit = async () => {
    const { value, force, reason } = values;
    const input: Record<string, unknown> = { force: force || undefined, reason: reason.trim() || undefined };
    if (field) {
      const isMissing = !value || (field === "dueDate" && value === incomplete);
      rejectFields({ [`/${field}`]: field === "priority" ? priorityProblem(value) : isMissing && t("required") });
      input[field] = field === "priority" ? Number(value) : value;
    }
    const outcomes = await perform(name, items, input, setProgress, () => isClosed.current);
    if (only && outcomes[0]?.error && !isClosed.current) throw outcomes[0].error;
    onDone(outcomes);
  };
  return (
    <FormDialog
      title={t(`action.${name}`)}
      description={`${only?.name ?? t("itemCount", { count: items.length })}. ${t(`hint.${name}`)}`}
      submitLabel={t(`action.${name}`)}
      danger={name === "cancel"}
      onSubmit={submit}
      onClose={close}
    >
      {(errors) => (
        <>
          {field && (
            <Field label={t(field)} error={errors[`/${field}`] ?? errors[`/input/${field}`]}>
              <ValueInput field={field} items={items} value={values.value} onChange={(value) => set("value", value)} />
            </Field>
          )}
          {name === "assign" && (
            <Checkbox label={t("force")} checked={values.force} onChange={(force) => set("force", force)} />
          )}
          {name !== "pause" && name !== "resume" && (
            <Field label={t("reason")} hint={t("reasonHint")} optional>
              <Input maxLength={200} {...bind("reason")} />
            </Field>
          )}
          {progress > 0 && progress < 1 && <ProgressBar label={t(`action.${name}`)} value={progress} />}
        </>
      )}
    </FormDialog>
  );
}

interface ValueInputProps {
  field: NonNullable<(typeof actions)[ActionName]["field"]>;
  items: readonly WorkItem[];
  value: string;
  onChange: (value: string) => void;
}

function ValueInput({ field, items, ...control }: ValueInputProps) {
  const directory = useDirectory();
  if (field === "dueDate") return <TimeInput {...control} />;
  if (field === "priority")
    return <Input value={control.value} onChange={({ target }) => control.onChange(target.value)} />;
  const options =
    field === "status"
      ? statusesOf(directory.worktype.filter(({ id }) => items.some(({ worktype }) => worktype === id)))
      : directory[field === "agent" ? "assignee" : field];
  return <NamedSelect none={t("choose")} options={options} {...control} />;
}
