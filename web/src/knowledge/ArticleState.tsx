import type { Article } from "../api/generated";
import { Badge } from "../ui";
import { t } from "./texts";

export function ArticleState({ state, publishedVersion }: Pick<Article, "state" | "publishedVersion">) {
  if (state === "draft" && publishedVersion) return <Badge tone="warning">{t("changed")}</Badge>;
  return <Badge tone={state === "published" ? "success" : "neutral"}>{t(`state.${state}`)}</Badge>;
}
