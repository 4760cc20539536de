import { errorMessage, type Loaded } from "../api";
import { Banner } from "./Banner";
import { t } from "./texts";

/** Warns that live data could not be renewed. */
export function StaleBanner({ result: { data, error } }: { result: Loaded<unknown> }) {
  if (data === undefined || error === undefined) return null;
  return (
    <Banner flush tone="warning">
      {t("stale", { reason: errorMessage(error) })}
    </Banner>
  );
}
