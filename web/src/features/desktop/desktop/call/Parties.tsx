import conferenceIcon from "icons/people.svg";
import transferIcon from "icons/telephone-forward.svg";
import type { CallCommand, PhoneCall, PhoneGuest } from "../../../../shared/api/generated";
import { useSoftphone } from "../../../../shared/phone";
import { formatList } from "../../../../shared/text";
import { StepsBanner } from "../../../../shared/ui";
import { commandsFor } from "../conversation/commands";
import { nameOf } from "../model/conversationData";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t as desktopText } from "../texts";
import { t } from "./texts";

/** The colleague or number that the agent has called in. */
export function GuestBanner({ call, guest }: { call: PhoneCall; guest: PhoneGuest }) {
  const softphone = useSoftphone();
  const name = guest.name ?? guest.number ?? desktopText("colleague");
  const step = (label: string, action: CallCommand["action"]) => ({
    label,
    command: () => softphone.command(call.id, { action }),
  });
  const complete = step(desktopText("completeConsult"), "completeTransfer");
  if (guest.role === "conference") {
    return (
      <StepsBanner icon={conferenceIcon} steps={{ cancel: step(t("remove", { name }), "dropGuest"), complete }}>
        {t("inConference", { names: name })}
      </StepsBanner>
    );
  }
  if (guest.role !== "consult" || !guest.isAnswered) {
    const isConsult = guest.role === "consult";
    const cancel = step(isConsult ? desktopText("cancelConsult") : t("cancelTransfer"), "dropGuest");
    return (
      <StepsBanner icon={transferIcon} steps={{ cancel }}>
        {t(isConsult ? "calling" : "transferring", { name })}
      </StepsBanner>
    );
  }
  const isHeld = call.state === "held";
  const steps = {
    swap: isHeld ? step(desktopText("swapToCustomer"), "resume") : step(t("swapToGuest", { name }), "hold"),
    conference: step(t("conference"), "conference"),
    cancel: step(desktopText("endConsult"), "dropGuest"),
    complete,
  };
  return (
    <StepsBanner icon={conferenceIcon} steps={steps}>
      {desktopText(isHeld ? "consult.talking" : "consult.held", { agent: name })}
    </StepsBanner>
  );
}

/** The other agents and supervisors who talk with the customer. The owner can remove them. */
export function ConferenceBanner({ work }: { work: Work }) {
  const desktop = useDesktop();
  const { conversation, names } = work.data;
  const guests = conversation?.participants?.filter(({ role }) => role === "conference") ?? [];
  if (!work.segment || guests.length === 0) return null;
  const name = (agent: string | null | undefined) => nameOf(names, "agents", agent ?? "");
  const others = [conversation?.owner, ...guests.map(({ agent }) => agent)].filter((agent) => agent !== desktop.me);
  const removals = guests.map(({ agent, segment }) => [
    segment,
    { label: t("remove", { name: name(agent) }), command: () => commandsFor(desktop, work).remove(segment) },
  ]);
  return (
    <StepsBanner icon={conferenceIcon} steps={work.segment.role === "owner" ? Object.fromEntries(removals) : {}}>
      {t("inConference", { names: formatList(others.map(name)) })}
    </StepsBanner>
  );
}
