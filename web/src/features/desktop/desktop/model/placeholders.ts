import { textFields } from "../../../../shared/text";
import { type ConversationData, nameOf } from "./conversationData";

export const placeholder = /\{\{([^{}\n]{1,100})\}\}/g;

/** Returns the values of the placeholders of standard responses. Visitors are addressed by the name that they gave. */
export function placeholderValues(data: ConversationData, agentName: string): Map<string, string> {
  const attributes = textFields(data.conversation?.attributes);
  const values = new Map([...attributes].map(([name, value]) => [`attributes.${name}`, value]));
  const addPerson = (prefix: string, name: string) => {
    values.set(`${prefix}.name`, name);
    values.set(`${prefix}.firstName`, name.trim().split(/\s+/)[0] ?? "");
  };
  // A person who only claims to be the customer must not learn the record's name.
  const stored = data.conversation?.customerUnverified ? undefined : data.customer?.name;
  addPerson("customer", attributes.get("visitorName") || stored || "");
  addPerson("agent", agentName);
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
