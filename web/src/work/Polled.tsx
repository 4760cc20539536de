import type { ReactNode } from "react";
import { errorMessage, type Loaded } from "../api";
import { Banner, WhenLoaded } from "../ui";
import { t } from "./texts";

export const pollMs = 5000;

/** Like `WhenLoaded`, with a warning above data that the last poll could not renew. */
export function Polled<T>({ result, children }: { result: Loaded<T>; children: (data: T) => ReactNode }) {
  return (
    <>
      {result.data !== undefined && result.error !== undefined && (
        <Banner tone="warning" flush>
          {t("stale", { reason: errorMessage(result.error) })}
        </Banner>
      )}
      <WhenLoaded result={result}>{children}</WhenLoaded>
    </>
  );
}
