import type { ReactNode, Ref } from "react";

export interface RichText {
  /** Empty for an empty editor. */
  html: string;
  text: string;
  pictures: { source: string; name: string }[];
  /** The addresses of the pictures that the user has deleted. */
  removedPictures: string[];
}

/** Where an editor's pictures are stored. */
export interface PictureStore {
  /** Returns the file's address for the HTML, or nothing after a failure that the store has reported. */
  add: (file: File) => Promise<string | undefined>;
  /** Reads a picture whose address is no `data:` URL. */
  read?: (source: string) => Promise<Blob>;
}

export interface EditorHandle {
  /** Takes the focus, and selects the first match of the pattern. */
  focus: (select?: RegExp) => void;
  /** Puts text at the cursor, with its chat markup as formatting. `isApart` adds a space after a word. */
  insert: (text: string, isApart: boolean) => void;
}

export interface EditorProps {
  label: string;
  placeholder?: string;
  /** A value other than the last one reported replaces the content. */
  html: string;
  onChange: (content: RichText) => void;
  pictures: PictureStore;
  /** An editor that appears again with the same key continues its undo history. It must not change while shown. */
  historyKey?: string;
  /** Gets pasted and dropped files that are no pictures. */
  onFiles?: (files: File[]) => void;
  /** Gets each key first, and returns whether it has handled it. */
  onKey?: (event: KeyboardEvent, isAtLineStart: boolean) => boolean;
  /** Asked once, when the editor appears. */
  takesFocus?: () => boolean;
  /** The place for the toolbar, which is otherwise above the text. */
  toolbarSlot?: HTMLElement | null;
  handle?: Ref<EditorHandle>;
  /** Scrolls with the text, below it. */
  children?: ReactNode;
}
