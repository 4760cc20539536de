import { readName, textFields } from "../../../../shared/text";
import { type ConversationData, nameOf } from "./conversationData";

export const placeholder = /\{\{([^{}\n]{1,100})\}\}/g;

/** Returns the names of the attributes that a flow has looked up for a person who is not proved. */
function withheldAttributes(attributes: Map<string, string>): string[] {
  const isUnverified = attributes.get("authentication") === "Identified only";
  const listed = attributes.get("withheldAttributes")?.split("\n") ?? [];
  return isUnverified ? [...listed, "customerIdentifier", "customerName"] : listed;
}

/** Returns the values of the placeholders of standard responses. Visitors are addressed by the name that they gave. */
export function placeholderValues(data: ConversationData, agentName: string): Map<string, string> {
  const attributes = textFields(data.conversation?.attributes);
  const { customerBasis, customerProved } = data.conversation ?? {};
  // Stored data needs a proof, unless the centre itself has chosen whom to write to.
  const stored = customerProved || customerBasis === "contactedAddress" ? data.customer?.name : undefined;
  const withheld = customerBasis === "agent" ? [] : withheldAttributes(attributes);
  const told = [...attributes].filter(([name]) => !withheld.includes(name));
  const values = new Map(told.map(([name, value]) => [`attributes.${name}`, value]));
  const customer = readName(attributes.get("visitorName") || stored || "");
  const agent = readName(agentName);
  values.set("customer.name", customer.full).set("customer.firstName", customer.first ?? "");
  values.set("agent.name", agent.full).set("agent.firstName", agent.first ?? agent.full);
  if (data.conversation) values.set("queue.name", nameOf(data.names, "queues", data.conversation.queue));
  return values;
}

/** Replaces the placeholders that have a value or a `|fallback`, and leaves the others. Values are not scanned again. */
export function fillPlaceholders(text: string, values: ReadonlyMap<string, string>): string {
  return text.replace(placeholder, (whole, inside: string) => {
    const [name = "", ...fallback] = inside.split("|");
    return values.get(name.trim())?.trim() || (fallback.length > 0 ? fallback.join("|") : whole);
  });
}

/** Returns the first placeholder that is still in the text, with its position. */
export function firstPlaceholder(text: string): { text: string; start: number; end: number } | undefined {
  const [match] = text.matchAll(placeholder);
  if (!match) return undefined;
  const [found = ""] = match;
  const start = match.index ?? 0;
  return { text: found, start, end: start + found.length };
}
