import { useEffect, useState } from "react";
import { formatTime } from "../../../shared/text";
import { Banner } from "../../../shared/ui";
import { t } from "./texts";

const staleAfterMs = 15_000;

/** Warns when a reading has not been replaced for a while: a frozen wallboard looks like a quiet one. */
export function Freshness({ asOf }: { asOf: string }) {
  const [stale, setStale] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setStale(asOf), staleAfterMs);
    return () => clearTimeout(timer);
  }, [asOf]);
  return stale === asOf ? (
    <Banner tone="warning" flush>
      {t("stale", { time: formatTime(asOf) })}
    </Banner>
  ) : null;
}
