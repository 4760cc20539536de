import { Badge } from "../../../../shared/ui";
import type { Work } from "../model/work";
import { t } from "../texts";

export function UnverifiedBadge({ work }: { work: Work }) {
  if (!work.data.conversation?.customerUnverified) return null;
  return (
    <span title={t("unverifiedHint")}>
      <Badge tone="warning">{t("unverified")}</Badge>
    </span>
  );
}
