import icon from "icons/book.svg";
import type { KnowledgeBaseInput } from "../../../shared/api/generated";
import type { Listed, ListedKind } from "../../../shared/editing";
import { t } from "./texts";

export const bases: ListedKind = {
  id: "knowledge-bases",
  path: "/automation/knowledge",
  icon,
  title: t("knowledge"),
  newTitle: t("newBase"),
  emptyTitle: t("noBases"),
  about: t("about"),
  deleteDescription: t("deleteBaseHint"),
  canManage: ({ permissions }) => permissions.includes("knowledge.edit"),
};

export type Draft = Partial<Omit<KnowledgeBaseInput, "id">> & { id?: string };

export type References = { "model-providers"?: Listed[] };

export const articlePath = (base: string, article: string) => `${bases.path}/${base}/articles/${article}`;

/** The props of a knowledge base's tabs. */
export interface TabProps {
  base: string;
  readOnly: boolean;
}
