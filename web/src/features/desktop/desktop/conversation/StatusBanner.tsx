import parkIcon from "icons/archive.svg";
import holdIcon from "icons/pause-circle.svg";
import consultIcon from "icons/people.svg";
import { useCall } from "../../../../shared/phone";
import { Banner, StepsBanner } from "../../../../shared/ui";
import { DialingBanner } from "../call/DialingBanner";
import { ConferenceBanner, GuestBanner } from "../call/Parties";
import { t as callText } from "../call/texts";
import { nameOf } from "../model/conversationData";
import { hasReply } from "../model/unsent";
import type { Work } from "../model/work";
import { useDesktop, useDraft } from "../state/context";
import { t as taskText } from "../task/texts";
import { t } from "../texts";
import { CommandButton } from "./CommandButton";
import { commandsFor } from "./commands";

/** Explains a state other than the ordinary one, and offers the next steps that belong to it. */
export function StatusBanner({ work }: { work: Work }) {
  const { conversation, names, item } = work.data;
  const call = useCall(work.id);
  const [draft] = useDraft(work.id);
  if (call?.guest && work.segment?.role === "owner") return <GuestBanner call={call} guest={call.guest} />;
  if (call && (work.state === "active" || work.state === "held")) return <ConferenceBanner work={work} />;
  const undo = (action: "resume" | "unpark") =>
    work.segment?.role === "owner" && (
      <CommandButton command={`desktop.${action}`} size="small">
        {t(`action.${action}`)}
      </CommandButton>
    );
  switch (work.state) {
    case "held":
      return (
        <Banner flush tone="warning" icon={holdIcon} action={undo("resume")}>
          {item ? taskText(item.paused ? "hint.paused" : "hint.held") : t("heldHint")}
        </Banner>
      );
    case "parked":
      return (
        <Banner flush tone="neutral" icon={parkIcon} action={undo(item?.paused ? "resume" : "unpark")}>
          {item ? taskText("hint.parked") : t(hasReply(draft) ? "parkedWithReply" : "parkedHint")}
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
      return <ConsultBanner work={work} isCall={!!call} />;
    case "dialing":
      return <DialingBanner work={work} />;
    default:
      return null;
  }
}

function ConsultBanner({ work, isCall }: { work: Work; isCall: boolean }) {
  const { conversation, names } = work.data;
  const commands = commandsFor(useDesktop(), work);
  const colleague = conversation?.participants?.find(({ role }) => role === "consult")?.agent;
  const agent = colleague ? nameOf(names, "agents", colleague) : t("colleague");
  const phase = conversation?.consult ?? "alerting";
  const cancel = { label: t(phase === "alerting" ? "cancelConsult" : "endConsult"), command: commands.cancelConsult };
  const swap = { label: t(phase === "held" ? "swapToColleague" : "swapToCustomer"), command: commands.swapConsult };
  const complete = { label: t("completeConsult"), command: commands.completeConsult };
  const conference = { label: callText("conference"), command: () => commands.conference(colleague ?? "") };
  const steps = { swap, ...(isCall && { conference }), cancel, complete };
  return (
    <StepsBanner icon={consultIcon} steps={phase === "alerting" ? { cancel } : steps}>
      {t(`consult.${phase}`, { agent })}
    </StepsBanner>
  );
}
