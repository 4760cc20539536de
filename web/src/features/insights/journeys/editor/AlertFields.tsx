import type { JourneyAlert, JourneyNode } from "../../../../shared/api/generated";
import { Button, Field, FieldGroup, Input } from "../../../../shared/ui";
import { t } from "../texts";
import { Card, ChoiceField } from "./controls";
import { limits, type PanelProps, patched, without } from "./draft";

const metrics = ["customers", "percent"] as const;
const conditions = ["anomaly", "above", "below"] as const;

export function AlertFields({ draft: { alerts }, change, errorAt, node }: PanelProps & { node: JourneyNode }) {
  const add = () =>
    change({ alerts: [...alerts, { node: node.id, metric: "customers", condition: "anomaly", threshold: 3 }] });
  const card = (alert: JourneyAlert, index: number) => {
    if (alert.node !== node.id) return null;
    const set = (fields: Partial<JourneyAlert>) => change({ alerts: patched(alerts, alert, fields) });
    const header = (
      <>
        <ChoiceField
          label={t("metric")}
          hideLabel
          options={metrics}
          text={(option) => t(`metric.${option}`)}
          value={alert.metric}
          onChange={(metric) => set({ metric })}
        />
        <ChoiceField
          label={t("condition")}
          hideLabel
          options={conditions}
          text={(option) => t(`condition.${option}`)}
          value={alert.condition}
          onChange={(condition) => set({ condition })}
        />
      </>
    );
    return (
      <Card
        key={index}
        header={header}
        removeLabel={t("removeAlert")}
        onRemove={() => change({ alerts: without(alerts, alert) })}
      >
        <Field
          label={t(alert.condition === "anomaly" ? "deviations" : "threshold")}
          error={errorAt(`/alerts/${index}`)}
        >
          <Input
            type="number"
            min={0}
            step="any"
            value={Number.isNaN(alert.threshold) ? "" : alert.threshold}
            onChange={(event) => set({ threshold: event.target.valueAsNumber })}
          />
        </Field>
      </Card>
    );
  };
  return (
    <FieldGroup label={t("alerts")} hint={t("alertsHint")}>
      {alerts.map(card)}
      <Button size="small" disabled={alerts.length >= limits.alerts} onClick={add}>
        {t("addAlert")}
      </Button>
    </FieldGroup>
  );
}
