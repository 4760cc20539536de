import { useEffect, useLayoutEffect, useState } from "react";
import { basePath } from "../../api";
import { t } from "../texts";
import { type MailHtml, type ShownHtml, showHtml } from "./showHtml";
import "./MailFrame.css";

interface MailFrameProps {
  body: MailHtml;
  isFolded?: boolean;
  onShown?: (shown: ShownHtml | undefined) => void;
}

/** A mail's HTML in a frame that runs no script and loads nothing. It is as high as its content. */
export function MailFrame({ body, isFolded = false, onShown }: MailFrameProps) {
  const [root, setRoot] = useState<HTMLElement>();
  const [height, setHeight] = useState(0);
  useLayoutEffect(() => {
    root?.toggleAttribute("data-folded", isFolded);
  }, [root, isFolded]);
  useEffect(() => {
    if (!root) return;
    const observer = new ResizeObserver(() => {
      const scrollBar = (root.ownerDocument.defaultView?.innerHeight ?? 0) - root.clientHeight;
      setHeight(root.offsetHeight + scrollBar + 1);
    });
    observer.observe(root);
    return () => observer.disconnect();
  }, [root]);
  return (
    <iframe
      className="mail-frame"
      title={t("formattedMail")}
      src={`${basePath}/mail-frame`}
      // The shared origin lets this page fill and measure the frame. It is safe only without allow-scripts.
      sandbox="allow-same-origin allow-popups allow-popups-to-escape-sandbox"
      height={height}
      onLoad={({ currentTarget }) => {
        const shown = showHtml(body, currentTarget);
        setRoot(shown?.root);
        setHeight(shown?.root.offsetHeight ?? 0);
        onShown?.(shown);
      }}
    />
  );
}
