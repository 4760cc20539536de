import personIcon from "icons/person-fill.svg";
import { readName } from "../text/personName";
import { StatusDot, type Tone } from "./Badge";
import { Icon } from "./Icon";
import "./Avatar.css";

const seriesCount = 6;

interface AvatarProps {
  /** Without a name, the avatar shows an anonymous figure. */
  name?: string | null;
  /** Replaces the anonymous figure. */
  icon?: string;
  size?: "small" | "medium" | "large";
  status?: Tone;
}

/** A person's initials, in a colour that follows from the name. It is decorative: show the name beside it. */
export function Avatar({ name, icon = personIcon, size = "medium", status }: AvatarProps) {
  const letters = initials(name ?? "");
  const series = [...(name ?? "")].reduce((sum, letter) => sum + (letter.codePointAt(0) ?? 0), 0) % seriesCount;
  return (
    <span
      className="ui-avatar"
      data-size={size}
      data-initials={letters}
      aria-hidden="true"
      style={letters ? { color: `var(--color-series-${series})` } : undefined}
    >
      {!letters && <Icon icon={icon} />}
      {status && <StatusDot tone={status} />}
    </span>
  );
}

function initials(name: string): string {
  const letters = readName(name)
    .full.split(" ")
    .flatMap((word) => /\p{L}/u.exec(word) ?? []);
  return ((letters[0] ?? "") + (letters.length > 1 ? letters.at(-1) : "")).toUpperCase();
}
