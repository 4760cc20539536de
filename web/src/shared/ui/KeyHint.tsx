import { shortcutLabels } from "./shortcuts";
import "./KeyHint.css";

/** Shows the keys of a shortcut such as "mod+k". A `decorative` hint stays out of its control's accessible name. */
export function KeyHint({ shortcut, decorative }: { shortcut: string; decorative?: boolean }) {
  return (
    <span className="ui-keys" aria-hidden={decorative}>
      {shortcutLabels(shortcut).map((label) => (
        <kbd key={label}>{label}</kbd>
      ))}
    </span>
  );
}
