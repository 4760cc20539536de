import parkIcon from "icons/archive.svg";
import transferIcon from "icons/arrow-left-right.svg";
import leaveIcon from "icons/box-arrow-right.svg";
import unparkIcon from "icons/box-arrow-up.svg";
import endIcon from "icons/check2-circle.svg";
import wrapUpIcon from "icons/hourglass-split.svg";
import holdIcon from "icons/pause-circle.svg";
import consultIcon from "icons/people.svg";
import resumeIcon from "icons/play-circle.svg";
import { useEffect, useState } from "react";
import { Button, ConfirmDialog, Tooltip, toast, toastError, useCommands } from "../../ui";
import { recoverFocus } from "../composer/useTextField";
import { titleOf } from "../model/identity";
import { allowedActions, type Work, type WorkAction } from "../model/work";
import { shortcuts } from "../shortcuts";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { HandOverDialog } from "./HandOverDialog";
import { useRunOnce } from "./useRunOnce";

const looks: Record<WorkAction, { icon: string; shortcut: string }> = {
  hold: { icon: holdIcon, shortcut: shortcuts.hold },
  resume: { icon: resumeIcon, shortcut: shortcuts.hold },
  park: { icon: parkIcon, shortcut: shortcuts.park },
  unpark: { icon: unparkIcon, shortcut: shortcuts.park },
  consult: { icon: consultIcon, shortcut: shortcuts.consult },
  transfer: { icon: transferIcon, shortcut: shortcuts.transfer },
  end: { icon: endIcon, shortcut: shortcuts.end },
  leave: { icon: leaveIcon, shortcut: shortcuts.end },
};

/** The buttons and commands for a conversation that the agent is in. */
export function Actions({ work }: { work: Work }) {
  const commands = commandsFor(useDesktop(), work);
  const [dialog, setDialog] = useState<"consult" | "transfer" | "end">();
  const close = () => setDialog(undefined);
  const runOnce = useRunOnce();
  const run = (action: WorkAction) => {
    if (action === "consult" || action === "transfer" || action === "end") setDialog(action);
    else runOnce(action, () => (action === "leave" ? commands.leave() : commands.handle(action)));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: buttons come and go with the state
  useEffect(() => {
    if (!dialog) recoverFocus();
  }, [dialog, work.state]);
  const actions = allowedActions(work);
  const group = t("conversation");
  useCommands([
    ...actions.map((action) => ({
      id: `desktop.${action}`,
      label: t(`command.${action}`),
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
      run: () => commands.requestWrapUp().then(() => toast(t("wrapUpRequested")), toastError),
    },
  ]);
  return (
    <div className="conversation-actions">
      {actions.map((action) => (
        // Hold and Resume share a key, so that the button keeps the focus when it changes.
        <Tooltip key={looks[action].shortcut} text={t(`command.${action}`)} shortcut={looks[action].shortcut}>
          <Button
            variant={action === "end" || action === "leave" ? "secondary" : "ghost"}
            icon={looks[action].icon}
            aria-label={t(`action.${action}`)}
            onClick={() => run(action)}
          >
            <span className="conversation-action-label">{t(`action.${action}`)}</span>
          </Button>
        </Tooltip>
      ))}
      {dialog === "end" && (
        <ConfirmDialog
          title={t("endQuestion")}
          description={t("endHint", { title: titleOf(work.data) })}
          confirmLabel={t("command.end")}
          onConfirm={commands.end}
          onClose={close}
        />
      )}
      {(dialog === "consult" || dialog === "transfer") && <HandOverDialog work={work} kind={dialog} onClose={close} />}
    </div>
  );
}
