import { api, largestPage, useLoad, useSession } from "../../../../shared/api";
import { newId } from "../../../../shared/editing";
import { Link } from "../../../../shared/router";
import { LinkButton, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";

const triggersPath = "/automation/triggers";

/** The triggers that run a flow for work items. */
export function Triggers({ flow }: { flow: string }) {
  const { permissions } = useSession();
  const users = useLoad(
    async (signal) => {
      if (!permissions.includes("triggers.read")) return [];
      const { items } = await api.get("/triggers", { query: { q: flow, limit: largestPage }, signal });
      return items.filter((trigger) => trigger.flow === flow);
    },
    [flow],
  );
  return (
    <div className="flows-section stack">
      <h2>{t("triggers")}</h2>
      <p className="muted">{t("items.publishHint")}</p>
      <WhenLoaded result={users}>
        {(items) => (
          <>
            {items.map(({ id, name }) => (
              <Link key={id} to={`${triggersPath}/${id}?tab=runs`}>
                {name}
              </Link>
            ))}
          </>
        )}
      </WhenLoaded>
      {permissions.includes("triggers.manage") && (
        <LinkButton to={`${triggersPath}/${newId}`}>{t("newTrigger")}</LinkButton>
      )}
    </div>
  );
}
