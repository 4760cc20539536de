import { useEffect } from "react";
import { hasUnreadableItems } from "../api";
import { usePath } from "../router";
import { useStore } from "../state";
import { Banner } from "../ui";
import { t } from "./texts";

/** Warns that a list or an export is incomplete, until the user leaves the page. */
export function UnreadableBanner() {
  return <PageWarning key={usePath()} />;
}

function PageWarning() {
  useEffect(() => () => hasUnreadableItems.set(false), []);
  return useStore(hasUnreadableItems) ? (
    <Banner tone="warning" flush>
      {t("unreadable")}
    </Banner>
  ) : null;
}
