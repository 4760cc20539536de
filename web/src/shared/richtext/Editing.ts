import type { Node, Slice } from "prosemirror-model";
import { EditorState, Selection, TextSelection, type Transaction } from "prosemirror-state";
import { EditorView } from "prosemirror-view";
import { Store } from "../state";
import { matchesShortcut, toast } from "../ui";
import { setLink } from "./commands";
import { history, redo, separate, undo } from "./history";
import { withoutStyles } from "./markup";
import { Pictures, pictureTypes } from "./Pictures";
import { nodes, parseHtml, separateCells, sliceOfMarkup, sliceOfText } from "./schema";
import { isEmpty, toHtml, toText } from "./serializing";
import { t } from "./texts";
import type { EditorHandle, EditorProps } from "./types";
import { handleKey, handleText, run, shortcuts } from "./typing";
import { withWordLists } from "./wordLists";

/** Laying out a much longer text freezes the page for seconds. */
const maxLength = 100_000;

/** One editor: ProseMirror's view, and its exchange with the owner of the content. */
export class Editing implements EditorHandle {
  readonly view: EditorView;
  readonly state: Store<EditorState>;
  readonly isLinking = new Store(false);
  private readonly pictures: Pictures;
  /** The content as the owner has it. */
  private html: string;
  private isDestroyed = false;

  constructor(
    parent: HTMLElement,
    private readonly props: () => EditorProps,
  ) {
    this.html = props().html;
    this.pictures = new Pictures(
      () => props().pictures,
      (source, isStored) => this.settle(source, isStored),
    );
    this.state = new Store(this.freshState(parseHtml(this.html)));
    this.view = new EditorView(parent, {
      state: this.state.get(),
      attributes: ({ doc }) => this.attributes(doc),
      nodeViews: { picture: (node) => ({ dom: this.pictures.element(node) }) },
      dispatchTransaction: (transaction) => this.apply(transaction),
      handleKeyDown: (view, event) => this.takeKey(event) || handleKey(view, event),
      handleTextInput: handleText,
      handlePaste: (_, event, slice) => this.paste(event, slice),
      handleDrop: (_, event) => this.drop(event),
      // ProseMirror would cancel Escape, which a dialog around the editor needs.
      handleDOMEvents: { beforeinput: takeHistoryInput, keydown: (_, { key }) => key === "Escape" },
      transformPastedHTML: (html) => withWordLists(separateCells(withoutStyles(html))),
      transformPasted: (slice) => this.pictures.admit(slice),
      clipboardTextParser: (text, position) => sliceOfText(text, position.marks()),
      clipboardTextSerializer: ({ content }) => content.textBetween(0, content.size, "\n", "\n"),
    });
  }

  /** Shows content that has changed elsewhere. It can be undone, unless it is empty, as after sending. */
  show(html: string): void {
    if (html === this.html) return;
    this.html = html;
    const doc = parseHtml(html);
    const { state } = this.view;
    if (doc.eq(state.doc)) return;
    this.pictures.adopt(doc);
    const change = separate(state.tr.replaceWith(0, state.doc.content.size, doc.content));
    this.update(html ? state.apply(change.setSelection(Selection.atEnd(change.doc))) : this.freshState(doc));
  }

  focus(select?: RegExp): void {
    const { doc, tr } = this.view.state;
    let range: Selection | undefined;
    doc.descendants((node, position) => {
      if (!select || range || !node.isTextblock) return;
      const [match] = node.textBetween(0, node.content.size, "", " ").matchAll(new RegExp(select, "g"));
      const start = position + 1 + (match?.index ?? 0);
      if (match) range = TextSelection.create(doc, start, start + (match[0]?.length ?? 0));
    });
    this.view.focus();
    if (range) this.view.dispatch(tr.setSelection(range).scrollIntoView());
  }

  insert(text: string, isApart: boolean): void {
    const { selection, doc, tr } = this.view.state;
    const { $from, from } = selection;
    const gap = isApart && $from.parentOffset > 0 && /\S/.test(doc.textBetween(from - 1, from)) ? " " : "";
    if (text)
      this.view.dispatch(separate(tr.replaceSelection(sliceOfMarkup(gap + text, $from.marks())).scrollIntoView()));
  }

  /** Puts pictures at the cursor, and passes other files to the owner. */
  addFiles(files: readonly File[]): void {
    const others = files.filter(({ type }) => !pictureTypes.test(type));
    const { tr } = this.view.state;
    for (const file of files) if (!others.includes(file)) tr.replaceSelectionWith(this.pictures.add(file));
    this.view.dispatch(separate(tr).scrollIntoView());
    if (others.length > 0) this.props().onFiles?.(others);
    this.view.focus();
  }

  destroy(): void {
    this.isDestroyed = true;
    this.view.destroy();
    this.pictures.release();
  }

  private freshState(doc: Node): EditorState {
    this.pictures.adopt(doc);
    return EditorState.create({ doc, selection: Selection.atEnd(doc), plugins: [history] });
  }

  private attributes(doc: Node): Record<string, string> {
    const { label, placeholder = "" } = this.props();
    const role = { role: "textbox", "aria-multiline": "true", "aria-label": label };
    return { ...role, class: "rich-text", "aria-placeholder": isEmpty(doc) ? placeholder : "" };
  }

  private update(state: EditorState): void {
    this.view.updateState(state);
    this.state.set(state);
  }

  private apply(transaction: Transaction): void {
    const { state } = this.view;
    const isTooLong = transaction.doc.content.size > Math.max(maxLength, state.doc.content.size);
    if (isTooLong) toast(t("tooLong", { limit: maxLength }), "danger");
    this.update(isTooLong ? state : state.apply(transaction));
    if (transaction.docChanged && !isTooLong) this.report();
  }

  private report(): void {
    const { doc } = this.view.state;
    const { addressOf } = this.pictures;
    this.html = toHtml(doc, addressOf);
    this.props().onChange({ html: this.html, text: toText(doc, addressOf), ...this.pictures.list(doc) });
  }

  private settle(source: string, isStored: boolean): void {
    if (this.isDestroyed) return;
    const { doc, tr } = this.view.state;
    const failed: number[] = [];
    doc.descendants(({ type, attrs }, position) => {
      if (!isStored && type === nodes.picture && attrs.src === source) failed.unshift(position);
    });
    for (const position of failed) tr.delete(position, position + 1);
    if (tr.docChanged) this.view.dispatch(separate(tr));
    else this.report();
  }

  private takeKey(event: KeyboardEvent): boolean {
    const { empty, $from } = this.view.state.selection;
    // Without a selection, these keys open the command palette.
    if (empty || !matchesShortcut(event, shortcuts.link))
      return !!this.props().onKey?.(event, $from.parentOffset === 0);
    this.isLinking.set(true);
    return true;
  }

  private paste({ clipboardData }: ClipboardEvent, { content }: Slice): boolean {
    const files = [...(clipboardData?.files ?? [])];
    const text = content.textBetween(0, content.size, "\n").trim();
    if (/^https?:\/\/\S+$/.test(text) && !this.view.state.selection.empty) return run(this.view, setLink(text));
    // Spreadsheets and word processors put a picture beside copied text; the text is what the user means.
    const hasText = text !== "" && clipboardData?.types.includes("text/html");
    if (files.length === 0 || hasText) return false;
    this.addFiles(files);
    return true;
  }

  private drop({ dataTransfer, clientX, clientY }: DragEvent): boolean {
    const files = [...(dataTransfer?.files ?? [])];
    const target = this.view.posAtCoords({ left: clientX, top: clientY });
    // A browser also offers a picture that is moved within the text as a file.
    if (files.length === 0 || !target || dataTransfer?.getData("text/html").includes("data-pm-slice")) return false;
    const { tr, doc } = this.view.state;
    this.view.dispatch(tr.setSelection(Selection.near(doc.resolve(target.pos))));
    this.addFiles(files);
    return true;
  }
}

/** Handles Undo and Redo from the browser's menu, whose own history does not know the editor's changes. */
function takeHistoryInput(view: EditorView, event: InputEvent): boolean {
  const command = { historyUndo: undo, historyRedo: redo }[event.inputType];
  if (!command) return false;
  event.preventDefault();
  run(view, command);
  return true;
}
