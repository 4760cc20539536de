import { type ReactNode, useState } from "react";
import { errorMessage, type Loaded } from "../../../shared/api";
import { Banner, WhenLoaded } from "../../../shared/ui";
import { t } from "./texts";

export const pollMs = 5000;

/** Like `WhenLoaded`, with a warning above data that the last poll could not renew. */
export function Polled<T>({ result, children }: { result: Loaded<T>; children: (data: T) => ReactNode }) {
  // The warning stays during the next poll, so that the rows do not jump.
  const [error, setError] = useState<unknown>();
  if (!result.loading && result.error !== error) setError(result.error);
  return (
    <>
      {result.data !== undefined && error !== undefined && (
        <Banner tone="warning" flush>
          {t("stale", { reason: errorMessage(error) })}
        </Banner>
      )}
      <WhenLoaded result={result}>{children}</WhenLoaded>
    </>
  );
}
