import { SavedValues, Store } from "../../../../shared/state";
import { isWritten } from "../model/conversationData";
import { type Work, writableKinds } from "../model/work";
import type { Drafts } from "./Drafts";

/** Work that the agent has asked for but does not have yet, with the text typed since. */
export interface Opening {
  title: string;
  text: string;
  hasFailed: boolean;
}

/**
 * The openings by conversation id, or by a provisional id where the server chooses the work. Their text survives a
 * reload.
 */
export class Openings {
  readonly all: Store<ReadonlyMap<string, Opening>>;
  private readonly saved: SavedValues<Opening>;

  constructor(
    me: string,
    private readonly drafts: Drafts,
  ) {
    this.saved = new SavedValues(me, "opening");
    this.all = new Store<ReadonlyMap<string, Opening>>(this.saved.readAll());
  }

  /** A second attempt keeps the text of the first. */
  begin(id: string, title: string): void {
    const text = this.all.get().get(id)?.text ?? "";
    this.all.set(new Map(this.all.get()).set(id, { title, text, hasFailed: false }));
  }

  update(id: string, change: Partial<Opening>): void {
    const before = this.all.get().get(id);
    if (!before) return;
    const opening = { ...before, ...change };
    // A reload cancels the request.
    if (opening.text) this.saved.write(id, { ...opening, hasFailed: true });
    else this.saved.delete(id);
    this.all.set(new Map(this.all.get()).set(id, opening));
  }

  /** Moves the text into the composer of the work that has arrived. */
  finish(id: string, work: Work): void {
    const opening = this.all.get().get(id);
    if (!opening) return;
    const usual = isWritten(work.data.conversation?.mediaType ?? "") ? "reply" : "note";
    this.drafts.append(work.id, writableKinds(work)[0] ?? usual, opening.text);
    this.remove(id);
  }

  remove(id: string): void {
    this.saved.delete(id);
    this.all.set(new Map([...this.all.get()].filter(([each]) => each !== id)));
  }

  /** Removes the failed openings that have no text and are not on screen. */
  removeEmpty(shown: string | undefined): void {
    for (const [id, { text, hasFailed }] of this.all.get()) if (hasFailed && !text && id !== shown) this.remove(id);
  }
}
