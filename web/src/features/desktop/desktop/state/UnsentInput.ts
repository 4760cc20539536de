import { api, hasStatus, serverNow } from "../../../../shared/api";
import { accountChannel, extensionOf } from "../../../../shared/channels";
import { CaseDrafts } from "../../../../shared/workitem";
import { channelRefusal, planReply } from "../channel/replying";
import { type Refusal, sendRefusal } from "../model/composing";
import type { TextKind } from "../model/outgoing";
import { hasReply, noteParts, unsavedNotes, wrapUpNotes } from "../model/unsent";
import type { Work } from "../model/work";
import type { Drafts } from "./Drafts";
import type { Outbox } from "./Outbox";

/** Finds the input of a conversation that the server does not have, and sends, saves or discards it. */
export class UnsentInput {
  /** By conversation, the segment whose notes were saved when its wrap-up time ran out. */
  private readonly timedOut = new Map<string, string>();

  constructor(
    private readonly me: string,
    private readonly drafts: Drafts,
    private readonly outbox: Outbox,
  ) {}

  exists(work: Work): boolean {
    const draft = this.drafts.of(work.id).get();
    const hasNotes = unsavedNotes(work, draft) || (work.segment && (draft.note + draft.consult).trim());
    const hasEdits = work.data.item && CaseDrafts.of(this.me).pending(work.data.item).length > 0;
    return hasReply(draft) || !!hasNotes || !!hasEdits || this.outbox.of(work.id).length > 0;
  }

  /** Whether a note is still to be delivered. Unlike a reply, it can be after the conversation has ended. */
  isSendingNote(id: string): boolean {
    return this.outbox.of(id).some(({ kind, state }) => kind !== "reply" && state !== "refused");
  }

  /** Moves one tab of the draft to the outbox, or returns why it has to stay. */
  send({ id, data }: Work, kind: TextKind, allowPlaceholders = false): Refusal | undefined {
    const draft = this.drafts.of(id).get();
    const isReply = kind === "reply";
    const message =
      isReply &&
      accountChannel(data.conversation) &&
      (channelRefusal(data.channel, draft, serverNow()) ?? extensionOf(data.channel).refusal?.(draft));
    const refusal = message
      ? { message }
      : sendRefusal(kind, draft, this.outbox.entries.get().length, allowPlaceholders);
    const text = draft[kind].trim();
    const attachments = isReply ? draft.attachments : [];
    if (refusal || (!text && attachments.length === 0)) return refusal;
    const options = isReply && data.channel ? planReply(data.channel, draft.options).options : undefined;
    this.outbox.add({ conversation: id, kind, text, attachments, options });
    if (isReply) this.clearReply(id);
    else this.drafts.update(id, { [kind]: "" });
    return undefined;
  }

  /** Saves the wrap-up's unsaved notes as an internal note, and returns whether there were any. */
  saveNotes(work: Work): boolean {
    const draft = this.drafts.of(work.id).get();
    const parts = noteParts(unsavedNotes(work, draft));
    if (parts.length === 0) return false;
    for (const text of parts) this.outbox.add({ conversation: work.id, kind: "note", text, attachments: [] });
    this.drafts.update(work.id, { copiedNotes: wrapUpNotes(work, draft) });
    return true;
  }

  /**
   * Saves the notes once the wrap-up time has run out. Storing them in the wrap-up would make the default code count as
   * chosen. Of several tabs, the one in which they were typed saves them.
   */
  saveNotesAfterTimeout(work: Work): void {
    const segment = work.wrapUp?.segment;
    if (!segment?.wrapUpByDefault || this.timedOut.get(work.id) === segment.id) return;
    this.timedOut.set(work.id, segment.id);
    if (!this.drafts.isEditedElsewhere(work.id)) this.saveNotes(work);
  }

  /** Discards the reply's draft, also on the server, and the replies that were refused. */
  discardReplies({ id, data }: Work): void {
    this.clearReply(id);
    extensionOf(data.channel).clearDraft?.(id);
    for (const { key } of this.outbox.refusedReplies(id)) this.outbox.remove(key);
  }

  /** Discards all that this browser has of a conversation, except entries that are being sent. */
  discard(id: string): void {
    this.drafts.discard(id);
    this.timedOut.delete(id);
    CaseDrafts.of(this.me).discard(id);
    for (const { key, state } of this.outbox.of(id)) if (state !== "sending") this.outbox.remove(key);
  }

  /**
   * Discards input that is a week old, unless its conversation is still the agent's: a snooze can last for months.
   * If the server does not answer, the input stays until the next start.
   */
  async discardExpired(): Promise<void> {
    const ids = new Set([...this.drafts.expired(), ...this.outbox.expired().map((entry) => entry.conversation)]);
    for (const id of ids) {
      const isKept = await api.get("/conversations/{id}", { path: { id } }).then(
        ({ endedAt, owner, followUp }) => !endedAt && (owner ?? followUp?.agent) === this.me,
        (error: unknown) => (hasStatus(error, 403, 404, 410) ? false : undefined),
      );
      if (isKept === undefined) continue;
      this.drafts.resolveExpired(id, isKept);
      this.outbox.resolveExpired(id, isKept);
    }
  }

  private clearReply(id: string): void {
    // A private reply keeps the next one private, even before the server has it.
    const visibility = this.drafts.of(id).get().options?.visibility;
    const options = visibility === "private" ? { visibility } : undefined;
    this.drafts.update(id, { reply: "", attachments: [], uploads: [], options, fileError: undefined });
  }
}
