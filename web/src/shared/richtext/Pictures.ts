import { Fragment, type Node, Slice } from "prosemirror-model";
import { toast } from "../ui";
import { childrenOf, nodes } from "./schema";
import { t } from "./texts";
import type { PictureStore, RichText } from "./types";

export const pictureTypes = /^image\/(png|jpeg|gif|webp)$/;

/**
 * The pictures of one editor. A new picture keeps its local address in the document, and only the HTML gets the stored
 * one, so an upload that finishes never changes the document behind the history's back.
 */
export class Pictures {
  /** By local address: the stored one, or undefined until the upload has succeeded. */
  private readonly added = new Map<string, string | undefined>();
  /** The stored addresses that the editor has had. */
  private readonly known = new Set<string>();
  /** Addresses that this page can show, by the address in the document. */
  private readonly shown = new Map<string, Promise<string>>();

  /** @param onSettled is called with a picture's local address when its upload has ended. */
  constructor(
    private readonly store: () => PictureStore,
    private readonly onSettled: (source: string, isStored: boolean) => void,
  ) {}

  readonly addressOf = (source: string) => (this.added.has(source) ? this.added.get(source) : source);

  /** Starts storing a file, and returns its node. */
  add(file: File): Node {
    const src = URL.createObjectURL(file);
    this.added.set(src, undefined);
    this.shown.set(src, Promise.resolve(src));
    this.store()
      .add(file)
      .then((address) => {
        this.added.set(src, address);
        if (address) this.known.add(address);
        this.onSettled(src, !!address);
      });
    return nodes.picture.create({ src, alt: file.name });
  }

  /** Takes a document from outside the editor, whose pictures are all stored. */
  adopt(doc: Node): void {
    this.known.clear();
    this.list(doc);
  }

  list(doc: Node): Pick<RichText, "pictures" | "removedPictures"> {
    const found = new Map<string, string>();
    doc.descendants(({ type, attrs }) => {
      const address = type === nodes.picture && this.addressOf(String(attrs.src));
      if (address) found.set(address, String(attrs.alt));
    });
    for (const address of found.keys()) this.known.add(address);
    return {
      pictures: [...found].map(([source, name]) => ({ source, name })),
      removedPictures: [...this.known].filter((address) => !found.has(address)),
    };
  }

  /** Stores the pictures that pasted HTML has within it, and drops those that would have to be loaded. */
  admit({ content, openStart, openEnd }: Slice): Slice {
    let isIncomplete = false;
    const admitted = (node: Node): Node[] => {
      if (node.type !== nodes.picture) {
        return [node.childCount ? node.copy(Fragment.from(childrenOf(node).flatMap(admitted))) : node];
      }
      const source = String(node.attrs.src);
      if (this.added.has(source) || this.known.has(source)) return [node];
      const file = fileOf(source);
      isIncomplete ||= !file;
      return file ? [this.add(file)] : [];
    };
    const kept = Fragment.from(childrenOf({ content }).flatMap(admitted));
    if (isIncomplete && content.textBetween(0, content.size).trim()) toast(t("picturesLeftOut"), "warning");
    return new Slice(kept, openStart, openEnd);
  }

  element({ attrs }: Node): HTMLElement {
    const image = Object.assign(document.createElement("img"), { alt: String(attrs.alt) });
    const source = String(attrs.src);
    const { read } = this.store();
    if (read && !this.shown.has(source)) this.shown.set(source, read(source).then(URL.createObjectURL));
    if (source.startsWith("data:image/")) image.src = source;
    // A picture that cannot be read shows its name, and is read again when it is next drawn.
    this.shown.get(source)?.then(
      (address) => image.setAttribute("src", address),
      () => this.shown.delete(source),
    );
    return image;
  }

  release(): void {
    for (const address of this.shown.values()) address.then(URL.revokeObjectURL, () => undefined);
  }
}

function fileOf(source: string): File | undefined {
  const [, type = "", digits = ""] = /^data:([\w/]+);base64,(.+)$/s.exec(source) ?? [];
  if (!pictureTypes.test(type)) return undefined;
  try {
    const bytes = Uint8Array.from(atob(digits), (character) => character.charCodeAt(0));
    return new File([bytes], type.replace("/", "."), { type });
  } catch {
    return undefined;
  }
}
