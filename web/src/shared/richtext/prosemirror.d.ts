// Debian's ProseMirror packages have no types. These declare the parts that the editor uses.

declare module "prosemirror-model" {
  type Attributes = Record<string, string | number>;
  type Output = readonly (string | number | Attributes)[];

  export interface ParseRule {
    tag: string;
    ignore?: boolean;
    /** False lets later rules match the same element. */
    consuming?: boolean;
    /** Returns false if the rule does not match. */
    getAttrs?: (element: HTMLElement) => Attributes | false | null;
  }
  export interface Spec<Item> {
    attrs?: Record<string, { default?: string | number }>;
    content?: string;
    group?: string;
    inline?: boolean;
    inclusive?: boolean;
    defining?: boolean;
    draggable?: boolean;
    selectable?: boolean;
    parseDOM?: ParseRule[];
    toDOM?: (item: Item) => Output;
  }
  export class Schema<Nodes extends string = string, Marks extends string = string> {
    constructor(spec: { nodes: Record<Nodes, Spec<Node>>; marks: Record<Marks, Spec<Mark>> });
    nodes: Record<Nodes, NodeType>;
    marks: Record<Marks, MarkType>;
    text(text: string, marks?: readonly Mark[]): Node;
  }
  export interface NodeType {
    name: string;
    create(attributes?: Attributes | null, content?: readonly Node[] | Node): Node;
  }
  export interface MarkType {
    name: string;
    create(attributes?: Attributes): Mark;
    isInSet(marks: readonly Mark[]): Mark | undefined;
  }
  export interface Mark {
    type: MarkType;
    attrs: Attributes;
    isInSet(marks: readonly Mark[]): boolean;
    addToSet(marks: readonly Mark[]): readonly Mark[];
  }
  export class Fragment {
    static from(nodes: readonly Node[] | Node): Fragment;
    size: number;
    forEach(visit: (child: Node, offset: number, index: number) => void): void;
    textBetween(from: number, to: number, blockSeparator?: string, leafText?: string): string;
  }
  export interface Node {
    type: NodeType;
    attrs: Attributes;
    marks: readonly Mark[];
    content: Fragment;
    text?: string;
    textContent: string;
    nodeSize: number;
    childCount: number;
    firstChild: Node | null;
    lastChild: Node | null;
    isTextblock: boolean;
    eq(other: Node): boolean;
    copy(content: Fragment): Node;
    resolve(position: number): ResolvedPos;
    textBetween: Fragment["textBetween"];
    rangeHasMark(from: number, to: number, type: MarkType): boolean;
    descendants(visit: (node: Node, position: number) => unknown): void;
  }
  export interface ResolvedPos {
    pos: number;
    depth: number;
    parent: Node;
    parentOffset: number;
    node(depth: number): Node;
    index(depth: number): number;
    start(): number;
    before(depth?: number): number;
    after(): number;
    marks(): readonly Mark[];
    blockRange(other: ResolvedPos, isParent?: (node: Node) => boolean): NodeRange | undefined;
  }
  export interface NodeRange {
    depth: number;
  }
  export class Slice {
    constructor(content: Fragment, openStart: number, openEnd: number);
    content: Fragment;
    openStart: number;
    openEnd: number;
  }
  export class DOMParser {
    static fromSchema(schema: Schema): DOMParser;
    parse(element: HTMLElement, options: { preserveWhitespace: boolean }): Node;
  }
}

declare module "prosemirror-transform" {
  import type { Node, NodeRange, NodeType } from "prosemirror-model";

  export interface Step {
    invert(before: Node): Step;
    getMap(): { forEach(visit: (oldFrom: number, oldTo: number, from: number, to: number) => void): void };
  }
  export interface Wrapper {
    type: NodeType;
  }
  export function findWrapping(range: NodeRange, type: NodeType): Wrapper[] | null;
  export function liftTarget(range: NodeRange): number | undefined;
}

declare module "prosemirror-state" {
  import type { Fragment, Mark, MarkType, Node, NodeRange, NodeType, ResolvedPos, Slice } from "prosemirror-model";
  import type { Step, Wrapper } from "prosemirror-transform";

  export interface Bookmark {
    resolve(doc: Node): Selection;
  }
  export class Selection {
    static atEnd(doc: Node): Selection;
    static near(position: ResolvedPos): Selection;
    static findFrom(position: ResolvedPos, direction: number, isTextOnly: boolean): Selection | undefined;
    from: number;
    to: number;
    empty: boolean;
    $from: ResolvedPos;
    $to: ResolvedPos;
    getBookmark(): Bookmark;
  }
  export class TextSelection extends Selection {
    static create(doc: Node, anchor: number, head?: number): TextSelection;
    static between(anchor: ResolvedPos, head: ResolvedPos): Selection;
  }
  export interface Transaction {
    doc: Node;
    /** The document before each step. */
    docs: readonly Node[];
    steps: readonly Step[];
    selection: Selection;
    docChanged: boolean;
    time: number;
    step(step: Step): this;
    insertText(text: string, from?: number, to?: number): this;
    delete(from: number, to: number): this;
    deleteSelection(): this;
    replaceWith(from: number, to: number, content: Fragment | Node): this;
    replaceSelection(slice: Slice): this;
    replaceSelectionWith(node: Node): this;
    split(position: number): this;
    wrap(range: NodeRange, wrappers: readonly Wrapper[]): this;
    lift(range: NodeRange, depth: number): this;
    setNodeMarkup(position: number, type: NodeType): this;
    addMark(from: number, to: number, mark: Mark): this;
    removeMark(from: number, to: number, type: MarkType): this;
    addStoredMark(mark: Mark): this;
    removeStoredMark(type: MarkType): this;
    ensureMarks(marks: readonly Mark[]): this;
    setSelection(selection: Selection): this;
    scrollIntoView(): this;
    setMeta(key: string | Plugin<unknown>, value: unknown): this;
    getMeta(key: string | Plugin<unknown>): unknown;
  }
  export class Plugin<State> {
    constructor(spec: {
      state: { init(): State; apply(transaction: Transaction, value: State, before: EditorState): State };
    });
    getState(state: EditorState): State;
  }
  export class EditorState {
    static create(config: { doc: Node; selection?: Selection; plugins: readonly Plugin<unknown>[] }): EditorState;
    doc: Node;
    selection: Selection;
    storedMarks: readonly Mark[] | null;
    /** A new transaction. */
    tr: Transaction;
    apply(transaction: Transaction): EditorState;
  }
  /** Returns whether it applies. Without `dispatch`, it changes nothing. */
  export type Command = (state: EditorState, dispatch?: (transaction: Transaction) => void) => boolean;
}

declare module "prosemirror-schema-list" {
  import type { NodeType } from "prosemirror-model";
  import type { Command } from "prosemirror-state";

  export function wrapInList(list: NodeType): Command;
  export function splitListItem(item: NodeType): Command;
  export function liftListItem(item: NodeType): Command;
  export function sinkListItem(item: NodeType): Command;
}

declare module "prosemirror-view" {
  import type { Node, ResolvedPos, Slice } from "prosemirror-model";
  import type { EditorState, Transaction } from "prosemirror-state";

  export interface EditorProps {
    attributes?: (state: EditorState) => Record<string, string>;
    nodeViews?: Record<string, (node: Node) => { dom: HTMLElement }>;
    dispatchTransaction?: (transaction: Transaction) => void;
    handleKeyDown?: (view: EditorView, event: KeyboardEvent) => boolean;
    handleTextInput?: (view: EditorView, from: number, to: number, text: string) => boolean;
    handlePaste?: (view: EditorView, event: ClipboardEvent, slice: Slice) => boolean;
    handleDrop?: (view: EditorView, event: DragEvent) => boolean;
    handleDOMEvents?: {
      beforeinput?: (view: EditorView, event: InputEvent) => boolean;
      keydown?: (view: EditorView, event: KeyboardEvent) => boolean;
    };
    transformPastedHTML?: (html: string) => string;
    transformPasted?: (slice: Slice) => Slice;
    clipboardTextParser?: (text: string, position: ResolvedPos) => Slice;
    clipboardTextSerializer?: (slice: Slice) => string;
  }
  export class EditorView {
    constructor(parent: HTMLElement, props: EditorProps & { state: EditorState });
    state: EditorState;
    dom: HTMLElement;
    composing: boolean;
    dispatch: (transaction: Transaction) => void;
    updateState(state: EditorState): void;
    posAtCoords(point: { left: number; top: number }): { pos: number } | null;
    focus(): void;
    destroy(): void;
  }
}
