import conferenceIcon from "icons/people.svg";
import recordIcon from "icons/record-circle.svg";
import recordingIcon from "icons/record-fill.svg";
import stopIcon from "icons/stop-circle.svg";
import transferIcon from "icons/telephone-forward.svg";
import { useState } from "react";
import { useSession } from "../../api";
import type { CallCommand, PhoneCall } from "../../api/generated";
import { formatList } from "../../text";
import { Badge, Button, StepsBanner, Tooltip, useCommands } from "../../ui";
import { t } from "../texts";
import { AddPartyDialog, type Invitation } from "./AddPartyDialog";
import { CallBar } from "./CallBar";
import { useCallCommand } from "./useCallCommand";

/** A call without a conversation, in which every user can add parties and record. */
export function DirectCall({ call, title }: { call: PhoneCall; title: string }) {
  const { id, state, guest, recording, isRecorder } = call;
  const run = useCallCommand(id);
  const mayRecord = useSession().permissions.includes("phone.record");
  const [invitation, setInvitation] = useState<Invitation>();
  const isAside = !!guest && guest.role !== "conference";
  const isTalking = (state === "connected" || state === "held") && !isAside;
  const controls = [
    isRecorder && { label: t("stopRecording"), icon: stopIcon, run: () => run("stopRecording") },
    mayRecord &&
      isTalking &&
      recording === "off" && { label: t("record"), icon: recordIcon, run: () => run("startRecording") },
    isTalking && { label: t("consult"), icon: conferenceIcon, run: () => setInvitation("consult") },
    isTalking && { label: t("transfer"), icon: transferIcon, run: () => setInvitation("transfer") },
  ].flatMap((control) => (control ? [control] : []));
  useCommands(controls.map((control) => ({ id: `phone.${id}.${control.label}`, group: t("phone"), ...control })));
  return (
    <>
      <CallBar call={call} title={title} canHold={!isAside}>
        <RecordingBadge call={call} />
        {controls.map(({ label, icon, run }) => (
          <Tooltip key={label} text={label}>
            <Button icon={icon} aria-label={label} onClick={run}>
              <span className="call-bar-label">{label}</span>
            </Button>
          </Tooltip>
        ))}
      </CallBar>
      <OtherParties call={call} />
      {invitation && <AddPartyDialog call={id} action={invitation} onClose={() => setInvitation(undefined)} />}
    </>
  );
}

export function RecordingBadge({ call }: { call: PhoneCall }) {
  return call.recording === "on" ? (
    <Badge tone="danger" icon={recordingIcon}>
      {t("recording")}
    </Badge>
  ) : null;
}

const nameOf = ({ name, number }: Pick<PhoneCall, "name" | "number">) => name ?? number ?? t("unknownCaller");

/** The consult, transfer or conference in progress, with the steps of the user who began it. */
function OtherParties({ call }: { call: PhoneCall }) {
  const run = useCallCommand(call.id);
  const step = (label: string, action: CallCommand["action"]) => ({ label, command: () => run(action) });
  const { guest, parties } = call;
  if (guest && guest.role !== "conference") {
    const names = { name: nameOf(guest), waiting: nameOf(call) };
    if (guest.role !== "consult" || !guest.isAnswered) {
      const action = guest.role === "consult" ? "consult" : "transfer";
      return (
        <StepsBanner icon={transferIcon} steps={{ cancel: step(t(`${action}.cancel`), "dropGuest") }}>
          {t(`${action}.ringing`, names)}
        </StepsBanner>
      );
    }
    const steps = {
      conference: step(t("conference"), "conference"),
      cancel: step(t("consult.end"), "dropGuest"),
      complete: step(t("transfer.complete"), "completeTransfer"),
    };
    return (
      <StepsBanner icon={conferenceIcon} steps={steps}>
        {t("consult.talking", names)}
      </StepsBanner>
    );
  }
  if (parties.length < 2) return null;
  return (
    <StepsBanner
      icon={conferenceIcon}
      steps={guest ? { cancel: step(t("remove", { name: nameOf(guest) }), "dropGuest") } : {}}
    >
      {t("inConference", { names: formatList(parties.map(nameOf)) })}
    </StepsBanner>
  );
}
