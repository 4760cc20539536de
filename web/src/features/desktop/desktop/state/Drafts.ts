import { api, errorMessage, randomId } from "../../../../shared/api";
import type { ConversationChannel } from "../../../../shared/api/generated";
import { extensionOf } from "../../../../shared/channels";
import { SavedValues, Store } from "../../../../shared/state";
import { planReply } from "../channel/replying";
import { type Draft, emptyDraft } from "../model/composing";
import { fileRefusal } from "../model/files";
import type { TextKind } from "../model/outgoing";
import { joinLines } from "../model/unsent";
import { t } from "../texts";

/** One user's drafts, saved in the browser with every change. */
export class Drafts {
  private readonly saved: SavedValues<Draft>;
  private readonly stores = new Map<string, Store<Draft>>();
  /** Drafts that another tab has changed since this tab last used them. */
  private readonly newer = new Map<string, Draft>();
  private readonly editedElsewhere = new Set<string>();

  constructor(
    me: string,
    private readonly channelOf: (conversation: string) => ConversationChannel | undefined,
  ) {
    this.saved = new SavedValues(me, "draft");
    for (const [id, draft] of this.saved.readAll()) {
      this.stores.set(id, new Store<Draft>({ ...emptyDraft, ...draft, uploads: [], fileError: undefined }));
    }
  }

  /**
   * Follows the user's other tabs, and returns the function that stops it. Their changes show at once, unless the
   * channel also stores drafts on the server: an idle tab would save stale text there, so it waits for the focus.
   */
  start(): () => void {
    const stopWatching = this.saved.watch((conversation, draft) => {
      this.newer.set(conversation, draft ?? emptyDraft);
      this.editedElsewhere.add(conversation);
      if (!extensionOf(this.channelOf(conversation)).clearDraft) this.adoptNewer(conversation);
    });
    const adoptAll = () => {
      for (const conversation of this.newer.keys()) this.adoptNewer(conversation);
    };
    addEventListener("focus", adoptAll);
    return () => {
      stopWatching();
      removeEventListener("focus", adoptAll);
    };
  }

  of(conversation: string): Store<Draft> {
    const store = this.stores.get(conversation) ?? new Store(emptyDraft);
    this.stores.set(conversation, store);
    return store;
  }

  /** Whether the last change was made in another tab. */
  isEditedElsewhere(conversation: string): boolean {
    return this.editedElsewhere.has(conversation);
  }

  update(conversation: string, change: Partial<Draft>): void {
    this.adoptNewer(conversation);
    this.editedElsewhere.delete(conversation);
    const store = this.of(conversation);
    store.set({ ...store.get(), ...change });
    this.saved.write(conversation, store.get());
  }

  /** Adds text on a line of its own, and selects its tab. */
  append(conversation: string, kind: TextKind, text: string): void {
    this.adoptNewer(conversation);
    if (text) this.update(conversation, { kind, [kind]: joinLines(this.of(conversation).get()[kind], text) });
  }

  discard(conversation: string): void {
    this.stores.get(conversation)?.set(emptyDraft);
    this.stores.delete(conversation);
    this.newer.delete(conversation);
    this.editedElsewhere.delete(conversation);
    this.saved.delete(conversation);
  }

  /** Uploads files for the next reply. It continues when the agent turns to another conversation. */
  attach(conversation: string, files: readonly File[]): void {
    this.update(conversation, { fileError: undefined });
    const channel = this.channelOf(conversation);
    const limits = channel && planReply(channel, this.of(conversation).get().options).limits;
    for (const file of files) {
      const { attachments, uploads } = this.of(conversation).get();
      const fileError = fileRefusal(file, attachments.length + uploads.length, limits);
      if (fileError) this.update(conversation, { fileError });
      else this.upload(conversation, file);
    }
  }

  private adoptNewer(conversation: string): void {
    const draft = this.newer.get(conversation);
    if (!draft) return;
    this.newer.delete(conversation);
    const store = this.of(conversation);
    const { uploads, fileError } = store.get();
    store.set({ ...emptyDraft, ...draft, uploads, fileError });
  }

  private async upload(conversation: string, file: File): Promise<void> {
    const store = this.of(conversation);
    const upload = { id: randomId(), name: file.name };
    this.update(conversation, { uploads: [...store.get().uploads, upload] });
    const finish = (change: Partial<Draft>) => {
      const { uploads } = store.get();
      // The agent may have removed the file, or closed the conversation, in the meantime.
      if (!uploads.includes(upload)) return;
      this.update(conversation, { ...change, uploads: uploads.filter((each) => each !== upload) });
    };
    try {
      const request = { path: { id: conversation }, query: { name: file.name }, body: file };
      const { name, contentType, url } = await api.post("/conversations/{id}/files", request);
      finish({ attachments: [...store.get().attachments, { name, contentType, url }] });
    } catch (error) {
      finish({ fileError: t("uploadFailed", { name: file.name, reason: errorMessage(error) }) });
    }
  }
}
