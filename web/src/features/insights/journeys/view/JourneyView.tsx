import refreshIcon from "icons/arrow-clockwise.svg";
import { useEffect, useState } from "react";
import { api, errorMessage, useAction, useLoad } from "../../../../shared/api";
import type { Journey } from "../../../../shared/api/generated";
import { Badge, Banner, Button, LinkButton, Page, ProgressBar, WhenLoaded } from "../../../../shared/ui";
import { JourneyGraph } from "../graph/JourneyGraph";
import { t } from "../texts";
import { Analysis } from "./Analysis";

const pollMilliseconds = 500;

export function JourneyView({ journey, canEdit }: { journey: Journey; canEdit: boolean }) {
  const path = { id: journey.id };
  const calculation = useLoad((signal) => api.get("/journeys/{id}/calculation", { path, signal }), [journey.id]);
  const { data, loading, reload } = calculation;
  const isCalculating = data?.state === "calculating";
  useEffect(() => {
    const timer = isCalculating && !loading ? setTimeout(reload, pollMilliseconds) : undefined;
    return () => clearTimeout(timer);
  }, [isCalculating, loading, reload]);
  const calculate = useAction(() => api.post("/journeys/{id}/calculation", { path }).then(reload));

  const actions = canEdit ? (
    <>
      <LinkButton to={`/journeys/${journey.id}/edit`}>{t("edit")}</LinkButton>
      <Button
        variant="primary"
        icon={refreshIcon}
        busy={calculate.busy || isCalculating}
        onClick={() => calculate.run()}
      >
        {t("calculate")}
      </Button>
    </>
  ) : (
    <Badge>{t("viewOnly")}</Badge>
  );
  return (
    <Page title={journey.name} parent={{ label: t("area"), to: "/journeys" }} actions={actions}>
      <WhenLoaded result={calculation}>
        {({ state, progress, result }) => (
          <div className="journeys-content stack">
            {calculate.error !== undefined && <Banner tone="danger">{errorMessage(calculate.error)}</Banner>}
            {state === "failed" && <Banner tone="danger">{t("failed")}</Banner>}
            {isCalculating && <ProgressBar label={t("calculating")} value={progress ?? undefined} />}
            {!result && state === "idle" && <Banner>{t("notCalculated")}</Banner>}
            {result?.customers === 0 && <Banner>{t("noData")}</Banner>}
            {result?.hasGap && <Banner tone="warning">{t("gap")}</Banner>}
            {!!result?.truncatedCustomers && (
              <Banner tone="warning">{t("truncated", { count: result.truncatedCustomers })}</Banner>
            )}
            {result?.customers ? <Analysis journey={journey} result={result} /> : <Outline journey={journey} />}
          </div>
        )}
      </WhenLoaded>
    </Page>
  );
}

/** The steps without figures. */
function Outline({ journey }: { journey: Journey }) {
  const [selected, setSelected] = useState("");
  return <JourneyGraph journey={journey} selected={[selected]} onSelect={setSelected} details={() => null} />;
}
