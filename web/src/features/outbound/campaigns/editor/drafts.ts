import type { DialingSettings, MessagingSettings } from "../../../../shared/api/generated";
import { defaultTimeZone } from "../../../../shared/api/timeZone";
import type { Channel, Draft } from "../documents";

// A new campaign shows the server's defaults. An empty text stands for a choice that is still to be made.

export const blankDialing: DialingSettings = {
  mode: "progressive",
  callerId: "",
  priority: 3,
  ringSeconds: 30,
  reservedAgents: 0,
  abandonPercent: 3,
  abandonSeconds: 2,
  minimumAgents: 7,
  onMachine: "hangUp",
  language: "en",
  retryMinutes: { noAnswer: 60, busy: 60, failed: 60, machine: 1440, abandoned: 4320 },
};

export const blankMessaging = (channel: Channel): MessagingSettings => ({
  account: "",
  template: channel === "whatsapp" ? undefined : "",
  perMinute: 60,
  replyHours: 72,
});

export const blankCampaign = (): Draft => ({
  list: "",
  dialing: blankDialing,
  limits: { perContact: 3 },
  schedule: { timeZone: defaultTimeZone() },
});

export function channelOf({ messaging }: Draft): Channel {
  if (!messaging) return "voice";
  if (messaging.account.startsWith("whatsapp-numbers/")) return "whatsapp";
  return messaging.account.startsWith("mailboxes/") ? "email" : "sms";
}

/** Applies the server's default while the user has not chosen. */
export const detectsMachines = ({ detectsMachines, mode, onMachine, machineErrorPercent }: DialingSettings) =>
  detectsMachines ?? (mode === "agentless" || (onMachine ?? "hangUp") !== "hangUp" || machineErrorPercent != null);

/** Removes the settings that the form hides, so that none of them has an effect or an error. */
export function fitted(dialing: DialingSettings): DialingSettings {
  const isAgentless = dialing.mode === "agentless";
  const detects = dialing.mode !== "preview" && detectsMachines(dialing);
  const onMachine = !detects || (isAgentless && dialing.onMachine === "agent") ? "hangUp" : dialing.onMachine;
  const keep = <Value>(applies: boolean, value: Value) => (applies ? value : undefined);
  return {
    ...dialing,
    onMachine,
    previewSeconds: keep(!isAgentless, dialing.previewSeconds),
    message: keep(isAgentless, dialing.message),
    flow: keep(isAgentless, dialing.flow),
    transferNumber: keep(isAgentless, dialing.transferNumber),
    machineMessage: keep(onMachine === "message", dialing.machineMessage),
    machineFlow: keep(onMachine === "flow", dialing.machineFlow),
  };
}
