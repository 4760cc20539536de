import parkIcon from "icons/archive.svg";
import holdIcon from "icons/pause-circle.svg";
import consultIcon from "icons/people.svg";
import callIcon from "icons/telephone-outbound.svg";
import { Banner, Button, Menu, MenuItem, toastError, useCommands } from "../../ui";
import { nameOf } from "../model/conversationData";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
import { commandsFor } from "./commands";
import { useRunOnce } from "./useRunOnce";

/** Explains a state other than the ordinary one, and offers the next steps that belong to it. */
export function StatusBanner({ work }: { work: Work }) {
  const { conversation, names, item } = work.data;
  switch (work.state) {
    case "held":
      return (
        <Banner flush tone="warning" icon={holdIcon}>
          {item ? taskText(item.paused ? "hint.paused" : "hint.held") : t("heldHint")}
        </Banner>
      );
    case "parked":
      return (
        <Banner flush tone="neutral" icon={parkIcon}>
          {item ? taskText("hint.parked") : t("parkedHint")}
        </Banner>
      );
    case "consulted":
      return (
        <Banner flush icon={consultIcon}>
          {t(conversation?.consult === "held" ? "consultedWaiting" : "consultedHint", {
            agent: nameOf(names, "agents", conversation?.owner ?? ""),
          })}
        </Banner>
      );
    case "consulting":
      return <ConsultBanner work={work} />;
    case "dialing":
      return <DialingBanner work={work} />;
    default:
      return null;
  }
}

function ConsultBanner({ work }: { work: Work }) {
  const { conversation, names } = work.data;
  const commands = commandsFor(useDesktop(), work);
  const runOnce = useRunOnce();
  const colleague = conversation?.participants?.find(({ role }) => role === "consult")?.agent;
  const agent = colleague ? nameOf(names, "agents", colleague) : t("colleague");
  const phase = conversation?.consult ?? "alerting";
  const cancel = { label: t(phase === "alerting" ? "cancelConsult" : "endConsult"), command: commands.cancelConsult };
  const swap = { label: t(phase === "held" ? "swapToColleague" : "swapToCustomer"), command: commands.swapConsult };
  const complete = { label: t("completeConsult"), command: commands.completeConsult };
  const steps = Object.entries(phase === "alerting" ? { cancel } : { swap, cancel, complete });
  useCommands(
    steps.map(([name, { label, command }]) => ({
      id: `desktop.consult.${name}`,
      label,
      group: t("conversation"),
      icon: consultIcon,
      keywords: "consult swap cancel",
      run: () => runOnce(label, command),
    })),
  );
  const buttons = steps.map(([name, { label, command }]) => (
    <Button
      key={name}
      size="small"
      variant={name === "complete" ? "primary" : "secondary"}
      onClick={() => runOnce(label, command)}
    >
      {label}
    </Button>
  ));
  return (
    <Banner flush icon={consultIcon} action={<div className="conversation-steps">{buttons}</div>}>
      {t(`consult.${phase}`, { agent })}
    </Banner>
  );
}

const failedOutcomes = ["busy", "noAnswer", "machine", "wrongNumber", "failed"] as const;

function DialingBanner({ work }: { work: Work }) {
  const { reportCall } = commandsFor(useDesktop(), work);
  const action = (
    <>
      <Menu
        label={t("notReached")}
        trigger={(attributes) => (
          <Button size="small" {...attributes}>
            {t("notReached")}
          </Button>
        )}
      >
        {failedOutcomes.map((outcome) => (
          <MenuItem key={outcome} onSelect={() => reportCall(outcome).catch(toastError)}>
            {t(`outcome.${outcome}`)}
          </MenuItem>
        ))}
      </Menu>
      <Button size="small" variant="primary" onClick={() => reportCall("connected").catch(toastError)}>
        {t("reached")}
      </Button>
    </>
  );
  return (
    <Banner flush icon={callIcon} action={action}>
      {t("dialingHint", { number: work.data.conversation?.callback?.number ?? "" })}
    </Banner>
  );
}
