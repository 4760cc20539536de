import { useState } from "react";
import { api, useLoad, useSession } from "../../../../shared/api";
import type { PlanningGroup, UnitOverview } from "../../../../shared/api/generated";
import { Banner, Button, ConfirmDialog, Section, WhenLoaded } from "../../../../shared/ui";
import type { Draft } from "./documents";
import { t } from "./texts";
import "./configuration.css";

/** The agents, warnings and imported history of a stored planning group. */
export function AbleAgents({ group }: { group: Draft<PlanningGroup> }) {
  const { id = "", businessUnit = "" } = group;
  const [isDeleting, setDeleting] = useState(false);
  const mayDelete = useSession().permissions.includes("schedules.edit");
  const loaded = useLoad(
    (signal) => api.get("/business-units/{id}/overview", { path: { id: businessUnit }, signal }),
    [group],
  );
  const content = ({ agents, groups }: UnitOverview) => {
    const { warnings = [], importedDays = 0 } = groups.find((each) => each.id === id) ?? {};
    const able = agents.filter((agent) => agent.groups.includes(id));
    return (
      <>
        {warnings.map((warning) => (
          <Banner key={warning} tone="warning">
            {warning}
          </Banner>
        ))}
        {able.length > 0 && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list.
          <ul className="workforce-agents" aria-label={t("ableAgents")} tabIndex={0}>
            {able.map(({ id, name, workPlan }) => (
              <li key={id}>{workPlan ? name : t("withoutPlan", { name })}</li>
            ))}
          </ul>
        )}
        {importedDays > 0 && (
          <div className="workforce-agent-filters row">
            <p className="muted">{t("importedDays", { count: importedDays })}</p>
            {mayDelete && (
              <Button size="small" onClick={() => setDeleting(true)}>
                {t("deleteHistory")}
              </Button>
            )}
          </div>
        )}
      </>
    );
  };
  return (
    <Section title={t("ableAgents")} description={t("ableAbout")}>
      <WhenLoaded result={loaded}>{content}</WhenLoaded>
      {isDeleting && (
        <ConfirmDialog
          title={t("deleteHistory")}
          description={t("deleteHistoryAbout")}
          confirmLabel={t("delete")}
          danger
          onConfirm={() => api.delete("/planning-groups/{id}/history", { path: { id } }).then(loaded.reload)}
          onClose={() => setDeleting(false)}
        />
      )}
    </Section>
  );
}
