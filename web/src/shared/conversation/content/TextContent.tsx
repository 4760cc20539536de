import { createElement, memo, type ReactNode } from "react";
import { type MarkupNode, parseChatMarkup } from "../../text/chatMarkup";
import { splitLinks } from "../../text/links";

function render(node: MarkupNode, key: number): ReactNode {
  if (typeof node === "string") return node;
  const { tag, href, start, children } = node;
  const attributes = href ? { href, target: "_blank", rel: "noopener noreferrer" } : { start };
  return createElement(tag, { ...attributes, key }, children.map(render));
}

/** A message's text. HTML stays text, and only HTTP and HTTPS addresses become links. */
export const TextContent = memo(({ text, isFormatted }: { text: string; isFormatted?: boolean }) => {
  const nodes = isFormatted
    ? parseChatMarkup(text)
    : splitLinks(text).map(({ text, href }): MarkupNode => (href ? { tag: "a", href, children: [text] } : text));
  return (
    <div className="message-text" dir="auto">
      {nodes.map(render)}
    </div>
  );
});
