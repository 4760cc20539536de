import parkIcon from "icons/archive.svg";
import transferIcon from "icons/arrow-left-right.svg";
import returnIcon from "icons/arrow-return-left.svg";
import leaveIcon from "icons/box-arrow-right.svg";
import unparkIcon from "icons/box-arrow-up.svg";
import endIcon from "icons/check2-circle.svg";
import wrapUpIcon from "icons/hourglass-split.svg";
import holdIcon from "icons/pause-circle.svg";
import consultIcon from "icons/people.svg";
import resumeIcon from "icons/play-circle.svg";
import { useEffect, useState } from "react";
import type { PhoneCall } from "../../../../shared/api/generated";
import { useCall } from "../../../../shared/phone";
import { toast, toastError, useCommands, useRunOnce } from "../../../../shared/ui";
import { CompleteDialog } from "../../../../shared/workitem";
import { recoverFocus } from "../composer/useTextField";
import { allowedActions, hasCompany, type Work } from "../model/work";
import { shortcuts } from "../shortcuts";
import { useDesktop } from "../state/context";
import { type TaskAction, taskActions } from "../task/actions";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
import { CommandButton } from "./CommandButton";
import { commandsFor } from "./commands";
import { EndDialog } from "./EndDialog";
import { HandOverDialog } from "./HandOverDialog";

const looks: Record<TaskAction, { icon: string; shortcut: string }> = {
  hold: { icon: holdIcon, shortcut: shortcuts.hold },
  pause: { icon: holdIcon, shortcut: shortcuts.hold },
  resume: { icon: resumeIcon, shortcut: shortcuts.hold },
  park: { icon: parkIcon, shortcut: shortcuts.park },
  unpark: { icon: unparkIcon, shortcut: shortcuts.park },
  consult: { icon: consultIcon, shortcut: shortcuts.consult },
  transfer: { icon: transferIcon, shortcut: shortcuts.transfer },
  toBin: { icon: returnIcon, shortcut: shortcuts.giveBack },
  toQueue: { icon: returnIcon, shortcut: shortcuts.giveBack },
  end: { icon: endIcon, shortcut: shortcuts.end },
  leave: { icon: leaveIcon, shortcut: shortcuts.end },
};

/**
 * The call bar has Hold and Hang up, and a call with a third party or in a secure flow cannot be handed over. Ending
 * differs from hanging up only while others are in the call.
 */
function suitsCall(action: TaskAction, { guest, state }: PhoneCall, work: Work): boolean {
  if (action === "end") return !!guest || hasCompany(work);
  if (action === "hold" || action === "resume" || action === "leave") return false;
  return !guest && (state === "connected" || state === "held");
}

function labelledActions(work: Work): { action: TaskAction; label: string; command: string }[] {
  const { item } = work.data;
  return item
    ? taskActions(work, item).map((action) => ({
        action,
        label: taskText(`action.${action}`),
        command: taskText(`command.${action}`),
      }))
    : allowedActions(work).map((action) => ({ action, label: t(`action.${action}`), command: t(`command.${action}`) }));
}

/** The buttons and commands for a conversation that the agent is in. */
export function Actions({ work }: { work: Work }) {
  const commands = commandsFor(useDesktop(), work);
  const [dialog, setDialog] = useState<"consult" | "transfer" | "end">();
  const close = () => setDialog(undefined);
  const runOnce = useRunOnce();
  const run = (action: TaskAction) => {
    if (action === "consult" || action === "transfer" || action === "end") setDialog(action);
    else if (action === "toBin" || action === "toQueue") runOnce(action, commands.giveBack);
    else if (action === "leave" || action === "pause") runOnce(action, commands[action]);
    else runOnce(action, () => commands.handle(action));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: buttons come and go with the state
  useEffect(() => {
    if (!dialog) recoverFocus();
  }, [dialog, work.state]);
  const call = useCall(work.id);
  const actions = labelledActions(work).filter(({ action }) => !call || suitsCall(action, call, work));
  const { item, worktype } = work.data;
  const group = item ? taskText("workItem") : t("conversation");
  const ending = work.segment?.role === "owner" ? "end" : "leave";
  useCommands([
    ...actions.map(({ action, label, command }) => ({
      id: `desktop.${action}`,
      label: command,
      menu: action === "transfer" || (action === ending && !call) ? undefined : ("handle" as const),
      menuLabel: action === "end" ? t("endForEveryone") : label,
      group,
      priority: 1,
      ...looks[action],
      run: () => run(action),
    })),
    {
      id: "desktop.requestWrapUp",
      label: t("requestWrapUp"),
      group,
      icon: wrapUpIcon,
      menu: "handle",
      run: () => commands.requestWrapUp().then(() => toast(t("wrapUpRequested")), toastError),
    },
  ]);
  return (
    <>
      {!call && (
        <div className="conversation-actions">
          <CommandButton command="desktop.transfer" variant="ghost" icon={transferIcon}>
            {t("action.transfer")}
          </CommandButton>
          <CommandButton command={`desktop.${ending}`} icon={looks[ending].icon}>
            {item ? taskText(`action.${ending}`) : t(`action.${ending}`)}
          </CommandButton>
        </div>
      )}
      {dialog === "end" && item && (
        <CompleteDialog item={item} worktype={worktype} onComplete={commands.complete} onClose={close} />
      )}
      {dialog === "end" && !item && <EndDialog work={work} onClose={close} />}
      {(dialog === "consult" || dialog === "transfer") && <HandOverDialog work={work} kind={dialog} onClose={close} />}
    </>
  );
}
