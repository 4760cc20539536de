import { api } from "../api";
import type { Message } from "../api/generated";

/** Returns whether customer and agent talk in this medium. */
export function isSpoken(mediaType: string | undefined): boolean {
  return mediaType === "voice" || mediaType === "callback";
}

/** Reads the transcript of a call with an agent. Its numbers continue those of the conversation's own messages. */
export async function readSpoken(id: string, after?: number): Promise<Message[]> {
  const { items } = await api.get("/conversations/{id}/spoken-messages", { path: { id }, query: { after } });
  return items.map((item) => ({ ...item, attachments: [] }));
}
