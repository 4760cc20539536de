import { api, hasStatus, usePolled } from "../api";
import { ErrorState } from "../ui";
import { Player } from "./Player";

/** A part is stored a moment after it ends, and no event announces it. */
const refreshMs = 5000;

/** A player for each voicemail of a conversation, and one for all parts of its calls. Draws nothing without any. */
export function Recordings({ conversation, timeZone }: { conversation: string; timeZone?: string }) {
  const { data, error, reload } = usePolled(
    (signal) => api.get("/conversations/{id}/recordings", { path: { id: conversation }, signal }),
    [conversation],
    refreshMs,
  );
  if (hasStatus(error, 403, 404, 410)) return null;
  if (!data) return error ? <ErrorState error={error} onRetry={reload} /> : null;
  const [firstPart, ...laterParts] = data.items.filter(({ kind }) => kind === "call");
  return (
    <>
      {data.items
        .filter((item) => item.kind === "voicemail" || item === firstPart)
        .map((item) => (
          <Player
            key={item.id}
            conversation={conversation}
            parts={item === firstPart ? [item, ...laterParts] : [item]}
            timeZone={timeZone}
          />
        ))}
    </>
  );
}
