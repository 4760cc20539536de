import icon from "icons/stars.svg";
import type { AgentScript, Bot, CopilotInput } from "../../../shared/api/generated";
import type { Listed, ListedKind } from "../../../shared/editing";
import { t } from "./texts";

export const copilots: ListedKind = {
  id: "copilots",
  path: "/automation/copilots",
  icon,
  title: t("copilots"),
  newTitle: t("newCopilot"),
  emptyTitle: t("noCopilots"),
  about: t("about"),
  deleteDescription: t("deleteHint"),
  canManage: ({ permissions }) => permissions.includes("copilots.edit"),
};

export type Draft = Partial<Omit<CopilotInput, "id">> & { id?: string };

export interface References {
  queues?: Listed[];
  "knowledge-bases"?: Listed[];
  "model-providers"?: Listed[];
  "standard-responses"?: Listed[];
  "agent-scripts"?: AgentScript[];
  bots?: Bot[];
}
