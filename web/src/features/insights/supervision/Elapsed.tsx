import { useServerNow } from "../../../shared/api";
import { seconds } from "./model";

/** A running stopwatch, or a dash if its start is unknown. */
export function Elapsed({ since }: { since?: string | null }) {
  const now = useServerNow();
  return <span className="live-digits">{seconds(since ? (now - Date.parse(since)) / 1000 : null)}</span>;
}
