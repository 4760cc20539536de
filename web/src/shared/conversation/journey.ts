import type { JourneyEvent } from "../api/generated";
import { textFields } from "../text";

/** One conversation of a customer, summarised from its routing events. */
export interface Contact {
  kind: "contact";
  key: string;
  time: string;
  conversation: string;
  mediaType?: string;
  queues: string[];
  agents: string[];
  wrapUpCode?: string;
  /** The person only claimed to be this customer. */
  isUnverified?: boolean;
  /** Absent while the conversation is open. */
  endReason?: string;
}

/** An event that another system recorded, such as an order. */
export interface Activity {
  kind: "activity";
  key: string;
  time: string;
  type: string;
  attributes: Map<string, string>;
}

const routingEvent = /^((customer|acd|flow|user)(Start|End)|wrapUp|afterCallWork|outboundInit|customerConfirmed)Event$/;

/** Folds each conversation's routing events into one step. Events and steps come with the newest first. */
export function summariseJourney(events: readonly JourneyEvent[]): (Contact | Activity)[] {
  const steps: (Contact | Activity)[] = [];
  const contacts = new Map<string, Contact>();
  for (const [index, { type, time, conversation, attributes }] of [...events].reverse().entries()) {
    const key = `${time} ${index}`;
    if (!conversation || !routingEvent.test(type)) {
      steps.push({ kind: "activity", key, time, type, attributes: textFields(attributes) });
      continue;
    }
    let contact = contacts.get(conversation);
    if (!contact) {
      contact = { kind: "contact", key, time, conversation, queues: [], agents: [] };
      contacts.set(conversation, contact);
      steps.push(contact);
    }
    record(contact, type, textFields(attributes));
  }
  return steps.reverse();
}

function record(contact: Contact, type: string, fields: ReadonlyMap<string, string>): void {
  const add = (list: string[], value: string | undefined) => value && !list.includes(value) && list.push(value);
  if (type !== "flowStartEvent") add(contact.queues, fields.get("queue"));
  add(contact.agents, fields.get("agent"));
  contact.mediaType = fields.get("mediaType") ?? contact.mediaType;
  contact.wrapUpCode = fields.get("code") ?? contact.wrapUpCode;
  if (fields.has("unverified")) contact.isUnverified = true;
  if (type === "customerConfirmedEvent") contact.isUnverified = false;
  if (type === "customerStartEvent" || type === "customerEndEvent") contact.endReason = fields.get("endReason");
}
