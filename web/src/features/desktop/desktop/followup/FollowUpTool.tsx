import snoozeIcon from "icons/alarm.svg";
import reopenIcon from "icons/arrow-counterclockwise.svg";
import wakeIcon from "icons/box-arrow-up.svg";
import endIcon from "icons/check2-circle.svg";
import { useState } from "react";
import { Checkbox, type Command, ConfirmDialog, toast, useCommands, useRunOnce } from "../../../../shared/ui";
import { commandsFor } from "../conversation/commands";
import { NoReplyWarning } from "../conversation/NoReplyWarning";
import { ReplyPreview, useUnsentReply } from "../conversation/ReplyPreview";
import type { Work } from "../model/work";
import { moveOn } from "../navigation";
import { shortcuts } from "../shortcuts";
import { useDesktop } from "../state/context";
import { t as desktopText } from "../texts";
import { followReturn, wake } from "./actions";
import { useReopen } from "./ReopenButton";
import { useFollowUpRights } from "./rights";
import { SnoozeDialog } from "./SnoozeDialog";
import { t } from "./texts";
import { formatSnoozeTime } from "./time";

/** The commands that snooze, wake and reopen the open conversation, with their dialogs. */
export function FollowUpTool({ work }: { work: Work }) {
  const { id, data } = work;
  const desktop = useDesktop();
  const { maySnooze, mayWake, mayReopen } = useFollowUpRights(work);
  const reopening = useReopen({ conversation: id, mediaType: data.conversation?.mediaType ?? "" });
  const [dialog, setDialog] = useState<"snooze" | "end">();
  const close = () => setDialog(undefined);
  const runOnce = useRunOnce();
  const common = { group: desktopText("conversation"), menu: "handle" } as const;
  const snooze = {
    ...common,
    id: "desktop.snooze",
    icon: snoozeIcon,
    shortcut: shortcuts.snooze,
    run: () => setDialog("snooze"),
  };
  const commands: Command[] = [];
  if (maySnooze) commands.push({ ...snooze, label: t("snoozeCommand"), menuLabel: t("snooze"), priority: 1 });
  if (mayWake) {
    const run = () => runOnce("wake", () => followReturn(desktop, wake(id)));
    commands.push(
      { ...common, id: "desktop.wake", label: t("wakeCommand"), menuLabel: t("wake"), icon: wakeIcon, run },
      { ...snooze, label: t("changeTimeCommand"), menuLabel: t("changeTime") },
      { ...common, id: "desktop.endSnoozed", label: t("end"), icon: endIcon, run: () => setDialog("end") },
    );
  }
  if (mayReopen) {
    const run = () => reopening.action.run();
    commands.push({
      ...common,
      id: "desktop.reopen",
      label: t("reopenCommand"),
      menuLabel: t("reopen"),
      icon: reopenIcon,
      run,
    });
  }
  useCommands(commands);
  return (
    <>
      {reopening.dialog}
      {dialog === "snooze" && <SnoozeWork work={work} onClose={close} />}
      {dialog === "end" && (
        <ConfirmDialog
          title={t("endQuestion")}
          description={t("endHint")}
          confirmLabel={t("end")}
          onConfirm={commandsFor(desktop, work).end}
          onClose={close}
        >
          <NoReplyWarning work={work} />
        </ConfirmDialog>
      )}
    </>
  );
}

function SnoozeWork({ work, onClose }: { work: Work; onClose: () => void }) {
  const desktop = useDesktop();
  const reply = useUnsentReply(work);
  const [sendsReply, setSendsReply] = useState(false);
  const last = work.data.conversation?.followUp?.until;
  const [{ current, earlier }] = useState(work.segment ? { earlier: last } : { current: last });
  const snooze = async (until: string) => {
    const commands = commandsFor(desktop, work);
    if (sendsReply) await commands.sendReply();
    await commands.snooze(until);
    toast(t("snoozedUntil", { time: formatSnoozeTime(until) }));
    if (!current) moveOn(desktop, work.id);
  };
  return (
    <SnoozeDialog current={current} earlier={earlier} onSnooze={snooze} onClose={onClose}>
      {reply?.canSend && (
        <>
          <ReplyPreview reply={reply} />
          <Checkbox label={t("sendFirst")} hint={t("draftStays")} checked={sendsReply} onChange={setSendsReply} />
        </>
      )}
    </SnoozeDialog>
  );
}
