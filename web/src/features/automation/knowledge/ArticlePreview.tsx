import { useDeferredValue } from "react";
import { Markdown } from "../../../shared/ui";
import { t } from "./texts";
import type { Content } from "./useArticle";

export function ArticlePreview({ title, text, language }: Content) {
  const shown = useDeferredValue(text);
  return (
    <article className="knowledge-preview" dir="auto" lang={language ?? undefined}>
      {title && <h2>{title}</h2>}
      {shown ? <Markdown text={shown} /> : <p className="muted">{t("emptyPreview")}</p>}
    </article>
  );
}
