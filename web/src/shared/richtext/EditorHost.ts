import { Editing } from "./Editing";
import type { EditorProps, RichText } from "./types";

/** The most editors that are kept while they are not shown. */
const maxParked = 20;
/** Oldest first. */
const parked = new Map<string, EditorHost>();

/** Shows an editor, and keeps one with a `historyKey` while it is not shown, with its undo history and its cursor. */
export class EditorHost {
  readonly editing: Editing;
  private readonly root = document.createElement("div");
  private isShown = true;
  /** The content after an upload that ended while the editor was not shown. */
  private unreported?: RichText;

  private constructor(private props: () => EditorProps) {
    this.editing = new Editing(this.root, () =>
      this.isShown ? this.props() : { ...this.props(), onChange: (content) => this.postpone(content) },
    );
  }

  static show(parent: HTMLElement, props: () => EditorProps): EditorHost {
    const { historyKey = "" } = props();
    const host = parked.get(historyKey) ?? new EditorHost(props);
    parked.delete(historyKey);
    host.attach(parent, props);
    return host;
  }

  hide(historyKey: string | undefined): void {
    this.isShown = false;
    this.root.remove();
    this.editing.isLinking.set(false);
    if (historyKey) parked.set(historyKey, this);
    else this.editing.destroy();
    for (const [key, host] of [...parked].slice(0, -maxParked)) {
      parked.delete(key);
      host.editing.destroy();
    }
  }

  private attach(parent: HTMLElement, props: () => EditorProps): void {
    // Content that has changed elsewhere in the meantime wins.
    const content = this.props().html === props().html ? this.unreported : undefined;
    this.props = props;
    this.isShown = true;
    this.unreported = undefined;
    parent.append(this.root);
    if (content) props().onChange(content);
  }

  private postpone(content: RichText): void {
    this.unreported = content;
  }
}
