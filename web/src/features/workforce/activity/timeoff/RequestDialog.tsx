import { api } from "../../../../shared/api";
import { useFields } from "../../../../shared/state";
import { describeDays } from "../../../../shared/text";
import { Checkbox, Field, FormDialog, Input, toast } from "../../../../shared/ui";
import { ClockSelect } from "../ClockSelect";
import { t } from "./texts";

interface Props {
  code: string;
  dates: string[];
  onSent: () => void;
  onClose: () => void;
}

export function RequestDialog({ code, dates, onSent, onClose }: Props) {
  const { values, set, bind } = useFields({ isPart: false, from: "09:00", to: "12:00", note: "" });
  const { isPart, from, to, note } = values;
  const send = async () => {
    const body = { code, dates, note: note.trim() || undefined, ...(isPart && { from, to }) };
    const { state } = await api.post("/time-off-requests", { body });
    toast(t(state === "approved" || state === "waitlisted" ? `sent.${state}` : "sent.pending"));
    onSent();
  };
  return (
    <FormDialog
      title={t("request")}
      description={describeDays(dates)}
      submitLabel={t("send")}
      onSubmit={send}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <Checkbox label={t("partOfDay")} checked={isPart} onChange={(checked) => set("isPart", checked)} />
          {isPart && (
            <div className="editing-pair">
              {(["from", "to"] as const).map((name) => (
                <Field key={name} label={t(name)} error={errors[`/${name}`]}>
                  <ClockSelect value={values[name]} onChange={({ target }) => set(name, target.value)} />
                </Field>
              ))}
            </div>
          )}
          <Field label={t("note")} optional error={errors["/note"]}>
            <Input maxLength={500} autoComplete="off" {...bind("note")} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}
