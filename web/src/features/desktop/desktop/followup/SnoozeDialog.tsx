import { type ReactNode, useState } from "react";
import { serverNow, useAction } from "../../../../shared/api";
import { formatTimeAs, wallClock } from "../../../../shared/text";
import { Button, Dialog, Field, Form, Input, localTimeZone, rejectFields } from "../../../../shared/ui";
import { snoozePresets } from "./presets";
import { t } from "./texts";
import { formatSnoozeTime } from "./time";
import "./FollowUp.css";

interface SnoozeDialogProps {
  /** The present end of a snooze whose time is being changed. */
  current?: string | null;
  /** The end of the last snooze, which a reply may have cut short. */
  earlier?: string | null;
  /** Gets an RFC 3339 time. The dialog closes when this succeeds. */
  onSnooze: (until: string) => Promise<unknown>;
  onClose: () => void;
  children?: ReactNode;
}

/** Asks for the end of a snooze. A preset takes one click. */
export function SnoozeDialog({ current, earlier, onSnooze, onClose, children }: SnoozeDialogProps) {
  const presets = snoozePresets(serverNow(), earlier ? Date.parse(earlier) : undefined);
  const proposed = current ? Date.parse(current) : presets.find(({ id }) => id === "tomorrow")?.until;
  const [time, setTime] = useState(() => wallClock(proposed ?? serverNow()));
  const snooze = useAction(async (until: number) => {
    rejectFields({ "/until": Number.isNaN(until) && t("timeMissing") });
    await onSnooze(new Date(until).toISOString());
    onClose();
  });
  return (
    <Dialog title={t(current ? "changeTime" : "snooze")} description={t("snoozeHint")} onClose={onClose}>
      <Form error={snooze.error} onSubmit={() => snooze.run(new Date(time).getTime())}>
        {children}
        <ul className="snooze-presets">
          {presets.map(({ id, until }, index) => (
            <li key={id}>
              <button type="button" data-autofocus={index === 0 || undefined} onClick={() => snooze.run(until)}>
                <span>{t(`preset.${id}`)}</span>{" "}
                <span className="muted">
                  {id === "reply"
                    ? t("atTheLatest", { time: formatTimeAs(until, { day: "numeric", month: "short" }) })
                    : formatSnoozeTime(until)}
                </span>
              </button>
            </li>
          ))}
        </ul>
        <div className="snooze-other">
          <Field
            label={t("otherTime")}
            hint={t("zoneHint", { zone: localTimeZone })}
            error={snooze.fieldErrors["/until"]}
          >
            <Input type="datetime-local" value={time} onChange={({ target }) => setTime(target.value)} />
          </Field>
          <Button type="submit" variant="primary" busy={snooze.busy}>
            {t("snooze")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
