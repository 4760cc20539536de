import type { Message } from "../protocol";
import { texts } from "../texts";

type Sent = Pick<Message, "from" | "automated" | "agentName">;

export function senderOf({ from, automated, agentName }: Sent): string {
  if (from === "customer") return texts.you;
  return automated ? texts.assistant : (agentName ?? texts.agent);
}

/** Only agents and flows write markup. The visitor's own text stays as typed. */
export function hasMarkup({ from, automated }: Sent): boolean {
  return from === "agent" || automated === true;
}
