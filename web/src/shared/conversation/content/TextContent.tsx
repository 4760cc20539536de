import { memo } from "react";
import { splitLinks } from "../../text/links";

/** Plain text. Markup stays text, and only HTTP and HTTPS addresses become links. */
export const TextContent = memo(({ text }: { text: string }) => (
  <p className="message-text" dir="auto">
    {splitLinks(text).map((part, index) =>
      part.href ? (
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text never change
        <a key={index} href={part.href} target="_blank" rel="noopener noreferrer">
          {part.text}
        </a>
      ) : (
        part.text
      ),
    )}
  </p>
));
