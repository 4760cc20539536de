import { api, hasStatus } from "../../../../shared/api";
import type { SegmentSummary } from "../../../../shared/api/generated";
import { reloader, SavedValues, Store } from "../../../../shared/state";

const saveDelayMs = 600;

export type SummaryTexts = Pick<SegmentSummary, "text" | "reason" | "resolution">;

interface Edit {
  conversation: string;
  texts: SummaryTexts;
  error?: unknown;
}

/**
 * The edits of summaries that the server does not have yet. They are saved in the browser and do not depend on their
 * conversation being open, so they outlast the wrap-up, a lost connection and a reload.
 */
export class SummaryEdits {
  /** By segment. */
  readonly unsaved: Store<ReadonlyMap<string, Edit>>;
  private readonly saved: SavedValues<Edit>;
  private timer: number | undefined;

  constructor(
    me: string,
    private readonly onSaved: (conversation: string, summary: SegmentSummary) => void,
  ) {
    this.saved = new SavedValues(me, "summary");
    this.unsaved = new Store<ReadonlyMap<string, Edit>>(this.saved.readAll());
  }

  edit(conversation: string, segment: string, texts: SummaryTexts): void {
    this.saved.write(segment, { conversation, texts });
    this.set(segment, { ...this.unsaved.get().get(segment), conversation, texts });
    clearTimeout(this.timer);
    this.timer = window.setTimeout(this.save, saveDelayMs);
  }

  /** Sends all edits now. Never throws: a failed edit has its `error`, and is sent again with the next call. */
  readonly save = reloader(
    async () => {
      const edits = [...this.unsaved.get()].filter(([, { error }]) => !isFinal(error));
      await Promise.all(edits.map(([segment, edit]) => this.send(segment, edit)));
    },
    () => undefined,
  );

  private async send(segment: string, edit: Edit): Promise<void> {
    const isLatest = () => this.unsaved.get().get(segment) === edit;
    try {
      const request = { path: { id: edit.conversation }, query: { segment }, body: edit.texts, keepalive: true };
      this.onSaved(edit.conversation, await api.put("/conversations/{id}/summary", request));
      if (!isLatest()) return;
      this.saved.delete(segment);
      this.set(segment, undefined);
    } catch (error) {
      if (!isLatest()) return;
      // The conversation may have been erased. Its text must then leave the browser's storage.
      if (isFinal(error)) this.saved.delete(segment);
      this.set(segment, { ...edit, error });
    }
  }

  private set(segment: string, edit: Edit | undefined): void {
    const next = new Map(this.unsaved.get());
    if (edit) next.set(segment, edit);
    else next.delete(segment);
    this.unsaved.set(next);
  }
}

function isFinal(error: unknown): boolean {
  return hasStatus(error, 403, 404, 410);
}
