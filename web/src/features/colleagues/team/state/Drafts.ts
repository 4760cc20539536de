import { api, errorMessage, randomId } from "../../../../shared/api";
import type { TeamFile } from "../../../../shared/api/generated";
import { SavedValues, Store } from "../../../../shared/state";
import { t } from "../texts";

const maxFiles = 5;
const maxMegabytes = 10;

interface SavedDraft {
  text: string;
  files: TeamFile[];
}

export interface Draft extends SavedDraft {
  uploads: { id: string; name: string }[];
  problem?: string;
}

export const emptyDraft: Draft = { text: "", files: [], uploads: [] };

/** A question about one customer has its own draft, so that it is never sent with the link to another. */
export function draftKey(chat: string, conversation = ""): string {
  return `${chat}/${conversation}`;
}

/** The unsent text and files of each composer. They survive a reload. */
export class Drafts {
  readonly all: Store<ReadonlyMap<string, Draft>>;
  private readonly saved: SavedValues<SavedDraft>;

  constructor(me: string) {
    this.saved = new SavedValues(me, "teamDraft");
    const drafts = [...this.saved.readAll()].map(([key, draft]): [string, Draft] => [key, { ...draft, uploads: [] }]);
    this.all = new Store<ReadonlyMap<string, Draft>>(new Map(drafts));
  }

  /** Follows the user's other tabs, and returns the function that stops it. */
  start(): () => void {
    return this.saved.watch((key, saved = { text: "", files: [] }) =>
      this.all.set(new Map(this.all.get()).set(key, { ...this.get(key), ...saved })),
    );
  }

  get(key: string): Draft {
    return this.all.get().get(key) ?? emptyDraft;
  }

  update(key: string, fields: Partial<Draft>): void {
    const draft = { ...this.get(key), ...fields };
    if (draft.text || draft.files.length > 0) this.saved.write(key, { text: draft.text, files: draft.files });
    else this.saved.delete(key);
    this.all.set(new Map(this.all.get()).set(key, draft));
  }

  attach(key: string, chat: string, chosen: readonly File[]): void {
    this.update(key, { problem: undefined });
    for (const file of chosen) {
      const { files, uploads } = this.get(key);
      if (file.size > maxMegabytes * 2 ** 20) {
        this.update(key, { problem: t("fileTooLarge", { name: file.name, megabytes: maxMegabytes }) });
      } else if (files.length + uploads.length >= maxFiles) {
        this.update(key, { problem: t("tooManyFiles", { count: maxFiles }) });
      } else this.upload(key, chat, file);
    }
  }

  /** Removes a file or an upload. */
  detach(key: string, id: string): void {
    const { files, uploads } = this.get(key);
    this.update(key, {
      files: files.filter((each) => each.id !== id),
      uploads: uploads.filter((each) => each.id !== id),
    });
  }

  private async upload(key: string, chat: string, body: File): Promise<void> {
    const { name } = body;
    const id = randomId();
    this.update(key, { uploads: [...this.get(key).uploads, { id, name }] });
    try {
      const file = await api.post("/team-chats/{id}/files", { path: { id: chat }, query: { name }, body });
      const { files, uploads } = this.get(key);
      if (uploads.some((each) => each.id === id)) this.update(key, { files: [...files, file] });
    } catch (error) {
      this.update(key, { problem: t("fileRefused", { name, reason: errorMessage(error) }) });
    }
    this.detach(key, id);
  }
}
