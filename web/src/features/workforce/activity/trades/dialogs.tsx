import { useState } from "react";
import { api } from "../../../../shared/api";
import type { Shift, ShiftTrade } from "../../../../shared/api/generated";
import { formatDay } from "../../../../shared/text";
import { Field, FormDialog, Input, Select, toast } from "../../../../shared/ui";
import { formatPeriod, type Zone } from "../dates";
import { t } from "./texts";

export function describeShift({ date, start, activities }: Shift, zone: Zone): string {
  const length = activities.reduce((sum, { minutes }) => sum + minutes, 0);
  return `${formatDay(date)}, ${formatPeriod(start, length, zone)}`;
}

interface Props {
  /** The user's shifts that can be given away. */
  shifts: Shift[];
  zone: Zone;
  onChange: () => void;
  onClose: () => void;
}

const options = (shifts: Shift[], zone: Zone) =>
  shifts.map((shift) => (
    <option key={shift.date} value={shift.date}>
      {describeShift(shift, zone)}
    </option>
  ));

export function OfferDialog({ shifts, zone, onChange, onClose }: Props) {
  const [date, setDate] = useState(shifts[0]?.date ?? "");
  const [note, setNote] = useState("");
  const offer = async () => {
    await api.post("/shift-trades", { body: { date, note: note.trim() || undefined } });
    toast(t("offered"));
    onChange();
  };
  return (
    <FormDialog
      title={t("offerShift")}
      description={t("offerHint")}
      submitLabel={t("offer")}
      disabled={!date}
      onSubmit={offer}
      onClose={onClose}
    >
      {(errors) =>
        date ? (
          <>
            <Field label={t("shift")} error={errors["/date"]}>
              <Select value={date} onChange={({ target }) => setDate(target.value)}>
                {options(shifts, zone)}
              </Select>
            </Field>
            <Field label={t("note")} optional error={errors["/note"]}>
              <Input maxLength={500} autoComplete="off" value={note} onChange={({ target }) => setNote(target.value)} />
            </Field>
          </>
        ) : (
          <p>{t("noShifts")}</p>
        )
      }
    </FormDialog>
  );
}

export function TakeDialog({ trade, shifts, zone, onChange, onClose }: Props & { trade: ShiftTrade }) {
  const sameDay = shifts.find(({ date }) => date === trade.offered.date);
  const [date, setDate] = useState(sameDay?.date ?? "");
  const take = async () => {
    const request = { path: { id: String(trade.id) }, body: { date: date || undefined } };
    const { state } = await api.post("/shift-trades/{id}/match", request).finally(onChange);
    toast(t(state === "approved" ? "taken.approved" : "taken.matched"));
  };
  return (
    <FormDialog
      title={t("takeTitle", { name: trade.agentName })}
      description={describeShift(trade.offered, zone)}
      submitLabel={t("take")}
      onSubmit={take}
      onClose={onClose}
    >
      {(errors) => (
        <Field label={t("inReturn")} hint={sameDay && t("sameDay")} error={errors["/date"]}>
          <Select value={date} onChange={({ target }) => setDate(target.value)}>
            {!sameDay && <option value="">{t("nothing")}</option>}
            {options(sameDay ? [sameDay] : shifts, zone)}
          </Select>
        </Field>
      )}
    </FormDialog>
  );
}
