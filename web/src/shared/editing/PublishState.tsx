import { Badge } from "../ui";
import { t } from "./texts";

/** Shows whether a document is live, and whether its draft differs from the live version. */
export function PublishState({ state, publishedVersion }: { state: string; publishedVersion?: number | null }) {
  if (!publishedVersion) return <Badge>{t("stateDraft")}</Badge>;
  if (state === "changed") return <Badge tone="warning">{t("stateChanged", { version: publishedVersion })}</Badge>;
  return <Badge tone="success">{t("statePublished", { version: publishedVersion })}</Badge>;
}
