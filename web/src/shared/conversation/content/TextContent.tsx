import { createElement, memo, type ReactNode } from "react";
import { type MarkupNode, parseChatMarkup } from "../../text/chatMarkup";
import { splitLinks } from "../../text/links";

function render(node: MarkupNode, key: number): ReactNode {
  if (typeof node === "string") return node;
  const { tag, href, start, children } = node;
  const attributes = href ? { href, target: "_blank", rel: "noopener noreferrer" } : { start };
  return createElement(tag, { ...attributes, key }, children.map(render));
}

/** Wraps each of the marked texts in `mark`. */
function highlighted(text: string, marked: readonly { text: string }[]): MarkupNode[] {
  const [first, ...others] = marked;
  if (!first) return [text];
  return text
    .split(first.text)
    .flatMap((part, index) => [
      ...(index > 0 ? [{ tag: "mark" as const, children: [first.text] }] : []),
      ...highlighted(part, others),
    ]);
}

interface TextContentProps {
  text: string;
  isFormatted?: boolean;
  /** Texts to highlight in unformatted text. */
  mentions?: readonly { text: string }[] | null;
}

/** A message's text. HTML stays text, and only HTTP and HTTPS addresses become links. */
export const TextContent = memo(({ text, isFormatted, mentions }: TextContentProps) => {
  const marked = [...(mentions ?? [])].sort((a, b) => b.text.length - a.text.length);
  const nodes = isFormatted
    ? parseChatMarkup(text)
    : splitLinks(text).flatMap(({ text, href }): MarkupNode[] =>
        href ? [{ tag: "a", href, children: [text] }] : highlighted(text, marked),
      );
  return (
    <div className="message-text" dir="auto">
      {nodes.map(render)}
    </div>
  );
});
