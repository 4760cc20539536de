import { useState } from "react";
import { ConfirmDialog, Field, FormDialog, Select } from "../ui";
import type { ItemProps } from "./requests";
import { nextStatuses } from "./StatusMenu";
import { t } from "./texts";

interface CompleteDialogProps extends Pick<ItemProps, "item" | "worktype"> {
  /** The closed status, if the user has already chosen one. */
  status?: string;
  onComplete: (status: string | undefined) => Promise<unknown>;
  onClose: () => void;
}

/** Confirms the completion. If the worktype has several outcomes, it shows those that are allowed now. */
export function CompleteDialog({ status, onComplete, onClose, ...props }: CompleteDialogProps) {
  const [closed] = useState(() => nextStatuses(props).filter(({ category }) => category === "closed"));
  const [chosen, setChosen] = useState(status ?? closed[0]?.name);
  const dialog = { title: t("completeQuestion"), description: t("completeHint", { name: props.item.name }), onClose };
  const complete = () => onComplete(chosen);
  const outcomes = (props.worktype?.statuses ?? []).filter(({ category }) => category === "closed");
  if (outcomes.length < 2 || closed.length === 0) {
    return <ConfirmDialog {...dialog} confirmLabel={t("complete")} onConfirm={complete} />;
  }
  const hint = closed.length < outcomes.length ? t("otherOutcomes") : undefined;
  return (
    <FormDialog {...dialog} submitLabel={t("complete")} onSubmit={complete}>
      {(errors) => (
        <Field label={t("finalStatus")} hint={hint} error={errors["/status"]}>
          <Select value={chosen} onChange={({ target }) => setChosen(target.value)}>
            {closed.map(({ name }) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </Select>
        </Field>
      )}
    </FormDialog>
  );
}
