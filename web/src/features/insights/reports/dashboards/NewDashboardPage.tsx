import dashboardIcon from "icons/grid-1x2.svg";
import { useState } from "react";
import type { Dashboard } from "../../../../shared/api/generated";
import { Button, EmptyState, Page } from "../../../../shared/ui";
import { useReports } from "../context";
import { SaveDialog } from "../saved/SaveDialog";
import { t } from "../texts";
import { queueOverview } from "./widgets";

export function NewDashboardPage() {
  const [document, setDocument] = useState<Dashboard>();
  const queues = useReports().views.find(({ id }) => id === "queues");
  const choices = (
    <>
      <Button onClick={() => setDocument({ name: "", widgets: [] })}>{t("startEmpty")}</Button>
      {queues && (
        <Button variant="primary" onClick={() => setDocument({ name: t("overview"), widgets: queueOverview(queues) })}>
          {t("startWithOverview")}
        </Button>
      )}
    </>
  );
  return (
    <Page title={t("newDashboard")}>
      <EmptyState
        icon={dashboardIcon}
        title={t("dashboardPurpose")}
        description={t("dashboardAdvice")}
        action={choices}
      />
      {document && (
        <SaveDialog
          kind="dashboards"
          title={t("newDashboard")}
          document={document}
          onClose={() => setDocument(undefined)}
        />
      )}
    </Page>
  );
}
