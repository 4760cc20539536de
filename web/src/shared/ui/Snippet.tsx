import copyIcon from "icons/clipboard.svg";
import { type ReactNode, useRef } from "react";
import { Button } from "./Button";
import { copyContent } from "./clipboard";
import "./Snippet.css";

interface SnippetProps {
  code: string;
  /** The label of the button, and the message after its click. */
  copy: string;
  copied: string;
  /** Further controls beside the button. */
  children?: ReactNode;
}

/** Code to paste into a site. */
export function Snippet({ code, copy, copied, children }: SnippetProps) {
  const ref = useRef<HTMLElement>(null);
  return (
    <>
      <code ref={ref} className="ui-snippet">
        {code}
      </code>
      <div className="ui-snippet-actions row">
        <Button icon={copyIcon} onClick={() => copyContent(ref.current, copied)}>
          {copy}
        </Button>
        {children}
      </div>
    </>
  );
}
