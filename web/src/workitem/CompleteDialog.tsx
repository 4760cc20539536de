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

/** Confirms the completion, and asks for the closed status if the worktype allows several. */
export function CompleteDialog({ status, onComplete, onClose, ...props }: CompleteDialogProps) {
  const [closed] = useState(() => nextStatuses(props).filter(({ category }) => category === "closed"));
  const [chosen, setChosen] = useState(status ?? closed[0]?.name);
  const dialog = { title: t("completeQuestion"), description: t("completeHint", { name: props.item.name }), onClose };
  const complete = () => onComplete(chosen);
  if (closed.length < 2) return <ConfirmDialog {...dialog} confirmLabel={t("complete")} onConfirm={complete} />;
  return (
    <FormDialog {...dialog} submitLabel={t("complete")} onSubmit={complete}>
      {(errors) => (
        <Field label={t("finalStatus")} error={errors["/status"]}>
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
