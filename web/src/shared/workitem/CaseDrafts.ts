import { ApiError } from "../api";
import type { WorkItem } from "../api/generated";
import { SavedValues, Store } from "../state";
import { formatList } from "../text";
import { definitionsOf, labelFor, parseTexts, storedTexts } from "./caseValues";
import { changeItem, type ItemProps } from "./requests";
import { t } from "./texts";

interface Edit {
  item: string;
  name: string;
  text: string;
  /** The stored text on which the edit is based. */
  base: string;
}

const keyOf = (item: string, name: string) => `${item}/${name}`;

/** A user's unsaved edits of case data. They survive a reload, and never overwrite a value that the user has not seen. */
export class CaseDrafts {
  private static current: CaseDrafts | undefined;

  readonly edits: Store<ReadonlyMap<string, Edit>>;
  private readonly saved: SavedValues<Edit>;

  static of(user: string): CaseDrafts {
    if (CaseDrafts.current?.user !== user) CaseDrafts.current = new CaseDrafts(user);
    return CaseDrafts.current;
  }

  private constructor(private readonly user: string) {
    this.saved = new SavedValues(user, "caseData");
    this.edits = new Store<ReadonlyMap<string, Edit>>(this.saved.readAll());
  }

  /** Returns the edits that differ from the item. One is in conflict if the stored value has changed since it began. */
  pending(item: WorkItem): (Edit & { isInConflict: boolean })[] {
    const stored = storedTexts(item);
    return this.editsOf(item.id).flatMap((edit) => {
      const current = stored.get(edit.name) ?? "";
      return edit.text === current || edit.text === edit.base ? [] : [{ ...edit, isInConflict: current !== edit.base }];
    });
  }

  /** With `overwrite`, the user accepts that the text replaces the item's present value. */
  edit(item: WorkItem, name: string, text: string, { overwrite = false } = {}): void {
    const earlier = overwrite ? undefined : this.pending(item).find((edit) => edit.name === name);
    const base = earlier?.base ?? storedTexts(item).get(name) ?? "";
    this.set(item.id, name, { item: item.id, name, text, base });
  }

  discard(item: string, only?: string): void {
    for (const { name } of this.editsOf(item)) if (name === (only ?? name)) this.set(item, name);
  }

  /** Saves the edited attributes. Throws, and saves none, if one is invalid or in conflict. */
  async save({ item, worktype, onChange }: Omit<ItemProps, "canEdit">): Promise<void> {
    if (this.pending(item).length === 0) return;
    let texts = new Map<string, string>();
    const changed = await changeItem(item.id, (current) => {
      const pending = this.pending(current);
      texts = new Map(pending.map(({ name, text }) => [name, text]));
      const { values, problems } = parseTexts(texts, worktype);
      for (const { name, isInConflict } of pending)
        if (isInConflict) problems[`/attributes/${name}`] = t("chooseValue");
      const errors = definitionsOf(worktype, texts.keys()).flatMap((each) => {
        const pointer = `/attributes/${each.name}`;
        const detail = problems[pointer];
        return detail ? [{ pointer, detail, label: labelFor(each) }] : [];
      });
      if (errors.length === 0) return pending.length > 0 ? { attributes: values } : undefined;
      onChange(current);
      throw new ApiError(422, {
        detail: t("notSaved", { fields: formatList(errors.map(({ label }) => label)) }),
        errors,
      });
    });
    await onChange(changed);
    for (const edit of this.editsOf(item.id).filter(({ name }) => texts.has(name))) {
      // Text that was typed during the request is an edit of the saved value.
      if (edit.text === texts.get(edit.name)) this.set(item.id, edit.name);
      else this.edit(changed, edit.name, edit.text, { overwrite: true });
    }
  }

  private editsOf(item: string): Edit[] {
    return [...this.edits.get().values()].filter((edit) => edit.item === item);
  }

  private set(item: string, name: string, edit?: Edit): void {
    const [edits, key] = [new Map(this.edits.get()), keyOf(item, name)];
    if (edit) {
      edits.set(key, edit);
      this.saved.write(key, edit);
    } else {
      edits.delete(key);
      this.saved.delete(key);
    }
    this.edits.set(edits);
  }
}
