import { useImperativeHandle, useLayoutEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { Editing } from "./Editing";
import { EditorHost } from "./EditorHost";
import { Toolbar } from "./Toolbar";
import type { EditorProps } from "./types";

/** The editor itself. This module, with ProseMirror, loads on demand. */
export function Editor(props: EditorProps) {
  const { html, handle, toolbarSlot, children } = props;
  const parent = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  const [editing, setEditing] = useState<Editing>();
  useLayoutEffect(() => {
    latest.current = props;
  });
  useLayoutEffect(() => {
    if (!parent.current) return;
    const { historyKey, takesFocus } = latest.current;
    const host = EditorHost.show(parent.current, () => latest.current);
    setEditing(host.editing);
    if (takesFocus?.()) host.editing.focus();
    return () => host.hide(historyKey);
  }, []);
  useLayoutEffect(() => editing?.show(html), [editing, html]);
  useImperativeHandle(handle, () => ({
    focus: (select) => editing?.focus(select),
    insert: (text, isApart) => editing?.insert(text, isApart),
  }));

  const toolbar = editing && <Toolbar editing={editing} />;
  return (
    <>
      {toolbarSlot === undefined && toolbar}
      <div className="rich-text-scroller">
        <div ref={parent} />
        {children}
      </div>
      {toolbarSlot && createPortal(toolbar, toolbarSlot)}
    </>
  );
}
