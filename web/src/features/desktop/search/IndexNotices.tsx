import type { ConversationSearchResults } from "../../../shared/api/generated";
import { Banner } from "../../../shared/ui";
import { t } from "./texts";

/** Says what a list from the index may lack. */
export function IndexNotices({ results }: { results: ConversationSearchResults }) {
  const { isIndexComplete, unreadable, withGaps } = results;
  return (
    <>
      {!isIndexComplete && <Banner>{t("incomplete")}</Banner>}
      {unreadable.length > 0 && <Banner tone="warning">{t("unreadable", { ids: unreadable.join(", ") })}</Banner>}
      {withGaps.length > 0 && <Banner tone="warning">{t("withGaps", { ids: withGaps.join(", ") })}</Banner>}
    </>
  );
}
