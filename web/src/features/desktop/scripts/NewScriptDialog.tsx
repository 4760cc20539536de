import { api } from "../../../shared/api";
import type { AgentScript, ScriptPage } from "../../../shared/api/generated";
import { NameDialog } from "../../../shared/editing";
import { navigate } from "../../../shared/router";
import { scriptsPath } from "./document";
import { t } from "./texts";

const greeting = t("firstText", { customer: "{{customer.firstName}}", agent: "{{agent.firstName}}" });
const firstPage: ScriptPage = { id: "page1", title: t("firstTitle"), blocks: [{ type: "text", text: greeting }] };

/** Creates a script or a copy. It has no queues yet, so no agent sees it. */
export function NewScriptDialog({ original, onClose }: { original?: AgentScript; onClose: () => void }) {
  return (
    <NameDialog
      title={t(original ? "copyTitle" : "newScript")}
      submitLabel={t(original ? "copy" : "create")}
      initial={{ division: original?.division }}
      onClose={onClose}
      onSubmit={async (names) => {
        const body = { ...names, pages: original?.pages ?? [firstPage] };
        await api.put("/agent-scripts/{id}", { path: { id: names.id }, body, createOnly: true });
        navigate(`${scriptsPath}/${names.id}`, { force: true });
      }}
    />
  );
}
