import type { Article } from "../../../shared/api/generated";
import { Badge } from "../../../shared/ui";
import { t } from "./texts";

export function ArticleState({ state, publishedVersion }: Pick<Article, "state" | "publishedVersion">) {
  if (state === "draft" && publishedVersion) return <Badge tone="warning">{t("changed")}</Badge>;
  return <Badge tone={state === "published" ? "success" : "neutral"}>{t(`state.${state}`)}</Badge>;
}
