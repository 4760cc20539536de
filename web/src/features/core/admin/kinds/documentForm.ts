import type { Snapshot, StoredDocument } from "../documents";
import type { DraftObject } from "./draft";
import type { Kind } from "./kind";
import type { Schema } from "./schema";

export interface FormSource {
  /** Undefined for a new document. */
  stored: StoredDocument | undefined;
  snapshot: Snapshot;
}

export interface DocumentForm extends FormSource {
  kind: Kind;
  /** The kind's schema with the design's related fields. */
  schema: Schema;
  id: string;
  draft: DraftObject;
  setDraft: (draft: DraftObject) => void;
}
