import flow from "icons/diagram-3.svg";
import agent from "icons/headset.svg";
import queue from "icons/hourglass-split.svg";
import work from "icons/pencil-square.svg";
import customer from "icons/person.svg";
import bot from "icons/robot.svg";
import outbound from "icons/telephone-outbound.svg";
import voicemail from "icons/voicemail.svg";
import type { JourneyNode } from "../../../../shared/api/generated";

/** Every event type, in the order in which the editor offers them. */
export const eventIcons: Record<JourneyNode["eventType"], string> = {
  customerStartEvent: customer,
  customerEndEvent: customer,
  flowStartEvent: flow,
  flowEndEvent: flow,
  botSessionStart: bot,
  botSessionTurn: bot,
  botSessionEnd: bot,
  acdStartEvent: queue,
  acdEndEvent: queue,
  userStartEvent: agent,
  userEndEvent: agent,
  afterCallWorkEvent: work,
  wrapUpEvent: work,
  outboundInitEvent: outbound,
  voicemailStartEvent: voicemail,
  voicemailEndEvent: voicemail,
  contactUpdateEvent: customer,
};

export const eventTypes = Object.keys(eventIcons) as JourneyNode["eventType"][];
