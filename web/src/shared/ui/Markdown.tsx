import "./Markdown.css";
import { createElement, type ReactNode, useMemo } from "react";
import { type MarkdownNode, markPassage, parseMarkdown } from "./markdownTree";

interface MarkdownProps {
  text: string;
  /** A passage of the text, without its markup, to mark. */
  highlight?: string | null;
}

function render(node: MarkdownNode, key: number): ReactNode {
  if (typeof node === "string") return node;
  const children = node.children.length > 0 ? node.children.map(render) : undefined;
  return createElement(node.tag, { ...node.attributes, key }, children);
}

/** Renders Markdown as React elements. It never inserts HTML and never loads an image. */
export function Markdown({ text, highlight }: MarkdownProps) {
  const content = useMemo(() => {
    const nodes = parseMarkdown(text);
    return (highlight ? markPassage(nodes, highlight) : nodes).map(render);
  }, [text, highlight]);
  return <div className="ui-markdown">{content}</div>;
}
