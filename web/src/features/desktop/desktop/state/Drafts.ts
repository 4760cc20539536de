import { api, errorMessage, randomId } from "../../../../shared/api";
import type { Attachment, ConversationChannel } from "../../../../shared/api/generated";
import { optionsForText } from "../../../../shared/channels";
import { SavedValues, Store } from "../../../../shared/state";
import { planReply } from "../channel/replying";
import { type Draft, emptyDraft } from "../model/composing";
import { fileRefusal } from "../model/files";
import type { TextKind } from "../model/outgoing";
import { joinLines } from "../model/unsent";
import { t } from "../texts";

/** A tab in the background can be this late to learn of an edit, and its copy of the server's draft is then older. */
const maxLagMs = 30_000;

/** One user's drafts, saved in the browser with every change. */
export class Drafts {
  private readonly saved: SavedValues<Draft>;
  private readonly stores = new Map<string, Store<Draft>>();
  private readonly editedElsewhere = new Set<string>();
  /** The time of this tab's last edit of each draft. */
  private readonly editedAt = new Map<string, number>();

  constructor(
    me: string,
    private readonly channelOf: (conversation: string) => ConversationChannel | undefined,
  ) {
    this.saved = new SavedValues(me, "draft");
    for (const [id, draft] of this.saved.readAll({ keepExpired: true })) {
      this.stores.set(id, new Store<Draft>({ ...emptyDraft, ...draft, uploads: [], fileError: undefined }));
    }
  }

  /** Follows the user's other tabs, and returns the function that stops it. Their changes show at once. */
  start(): () => void {
    return this.saved.watch((conversation, draft) => {
      if (draft?.isCopy && Date.now() - (this.editedAt.get(conversation) ?? 0) < maxLagMs) return;
      this.editedElsewhere.add(conversation);
      const store = this.of(conversation);
      const { uploads, fileError } = store.get();
      store.set({ ...emptyDraft, ...draft, uploads, fileError });
    });
  }

  of(conversation: string): Store<Draft> {
    const store = this.stores.get(conversation) ?? new Store(emptyDraft);
    this.stores.set(conversation, store);
    return store;
  }

  /** Whether the last change was made in another tab or browser. */
  isEditedElsewhere(conversation: string): boolean {
    return this.editedElsewhere.has(conversation);
  }

  update(conversation: string, change: Partial<Draft>): void {
    const { isCopy } = change;
    if (isCopy) this.editedElsewhere.add(conversation);
    else {
      this.editedElsewhere.delete(conversation);
      this.editedAt.set(conversation, Date.now());
    }
    const store = this.of(conversation);
    const draft = store.get();
    const options = "options" in change ? change.options : optionsForText(draft, change.reply ?? draft.reply);
    store.set({ ...draft, ...change, options, isCopy });
    this.saved.write(conversation, store.get());
  }

  /** Adds text on a line of its own, and selects its tab. */
  append(conversation: string, kind: TextKind, text: string): void {
    if (text) this.update(conversation, { kind, [kind]: joinLines(this.of(conversation).get()[kind], text) });
  }

  discard(conversation: string): void {
    this.stores.get(conversation)?.set(emptyDraft);
    this.stores.delete(conversation);
    this.editedElsewhere.delete(conversation);
    this.editedAt.delete(conversation);
    this.saved.delete(conversation);
  }

  /** Returns the conversations whose drafts have not changed for a week. */
  expired(): string[] {
    return [...this.stores.keys()].filter((conversation) => this.saved.hasExpired(conversation));
  }

  /** Keeps an expired draft for another week, or discards it. */
  resolveExpired(conversation: string, isKept: boolean): void {
    if (!this.saved.hasExpired(conversation)) return;
    if (isKept) this.saved.write(conversation, this.of(conversation).get());
    else this.discard(conversation);
  }

  /** Uploads files for the next reply, and returns those that were added. It continues in the background. */
  async attach(conversation: string, files: readonly File[]): Promise<Attachment[]> {
    this.update(conversation, { fileError: undefined });
    const channel = this.channelOf(conversation);
    const limits = channel && planReply(channel, this.of(conversation).get().options).limits;
    const started: Promise<Attachment[]>[] = [];
    for (const file of files) {
      const { attachments, uploads } = this.of(conversation).get();
      const fileError = fileRefusal(file, attachments.length + uploads.length, limits);
      if (fileError) this.update(conversation, { fileError });
      else started.push(this.upload(conversation, file));
    }
    return (await Promise.all(started)).flat();
  }

  private async upload(conversation: string, file: File): Promise<Attachment[]> {
    const store = this.of(conversation);
    const upload = { id: randomId(), name: file.name };
    this.update(conversation, { uploads: [...store.get().uploads, upload] });
    const finish = (change: Partial<Draft>) => {
      const { uploads } = store.get();
      // The agent may have removed the file, or closed the conversation, in the meantime.
      if (!uploads.includes(upload)) return false;
      this.update(conversation, { ...change, uploads: uploads.filter((each) => each !== upload) });
      return true;
    };
    try {
      const request = { path: { id: conversation }, query: { name: file.name }, body: file };
      const { name, contentType, url } = await api.post("/conversations/{id}/files", request);
      const added = [{ name, contentType, url }];
      return finish({ attachments: [...store.get().attachments, ...added] }) ? added : [];
    } catch (error) {
      finish({ fileError: t("uploadFailed", { name: file.name, reason: errorMessage(error) }) });
      return [];
    }
  }
}
