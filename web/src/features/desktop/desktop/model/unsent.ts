import type { Draft } from "./composing";
import { maxTextLength } from "./outgoing";
import type { Work } from "./work";

/** The cluster's limit for the notes of a wrap-up. */
export const maxWrapUpNotes = 4096;

export function joinLines(...texts: (string | null | undefined)[]): string {
  return texts.filter(Boolean).join("\n");
}

export function hasReply({ reply, attachments, uploads }: Draft): boolean {
  return reply.trim() !== "" || attachments.length + uploads.length > 0;
}

/** Returns the text of the wrap-up's notes. Once the composer is gone, they include its unsent internal text. */
export function wrapUpNotes({ segment, wrapUp }: Work, draft: Draft): string {
  return joinLines(draft.wrapUpNotes ?? wrapUp?.segment.notes, ...(segment ? [] : [draft.consult, draft.note]));
}

/** Returns the change that replaces all of `wrapUpNotes`. With undefined, the stored notes show again. */
export function withWrapUpNotes({ segment }: Work, text: string | undefined): Partial<Draft> {
  return segment ? { wrapUpNotes: text } : { wrapUpNotes: text, note: "", consult: "" };
}

/** Returns `wrapUpNotes`, or "" if the stored wrap-up or an internal note already has them. */
export function unsavedNotes(work: Work, draft: Draft): string {
  const notes = wrapUpNotes(work, draft);
  const saved = [draft.copiedNotes, work.wrapUp?.segment.notes];
  return saved.some((text) => text?.trim() === notes.trim()) ? "" : notes.trim();
}

/** Splits a text into parts that each fit into an internal note. */
export function noteParts(text: string): string[] {
  return text.match(new RegExp(`.{1,${maxTextLength.note}}`, "gsu")) ?? [];
}
