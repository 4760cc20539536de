import { useState } from "react";
import type { JourneyConnector, JourneyNode } from "../../../../shared/api/generated";
import { Button, Checkbox, Field, FieldGroup, Input, Menu, MenuItem } from "../../../../shared/ui";
import { descendants } from "../graph/layout";
import { secondsPer, stepName, timeUnits, unitOf } from "../model";
import { t } from "../texts";
import { Card, ChoiceField } from "./controls";
import { limits, type PanelProps, patched, without } from "./draft";

/** The connectors that lead to a step. */
export function ConnectorFields({ node, ...panel }: PanelProps & { node: JourneyNode }) {
  const { nodes, connectors } = panel.draft;
  const incoming = connectors.filter(({ to }) => to === node.id);
  const later = descendants(node.id, connectors);
  const sources = nodes.filter(({ id }) => !later.has(id) && !incoming.some(({ from }) => from === id));
  return (
    <FieldGroup label={t("comesAfter")} hint={incoming.length === 0 ? t("startHint") : undefined}>
      {incoming.map((connector) => (
        <ConnectorCard key={connector.from} connector={connector} {...panel} />
      ))}
      {sources.length > 0 && connectors.length < limits.connectors && (
        <Menu
          label={t("connect")}
          trigger={(attributes) => (
            <Button size="small" {...attributes}>
              {t("connect")}
            </Button>
          )}
        >
          {sources.map((source) => (
            <MenuItem
              key={source.id}
              onSelect={() => panel.change({ connectors: [...connectors, { from: source.id, to: node.id }] })}
            >
              {stepName(source)}
            </MenuItem>
          ))}
        </Menu>
      )}
    </FieldGroup>
  );
}

function ConnectorCard({
  draft: { nodes, connectors },
  change,
  errorAt,
  connector,
}: PanelProps & { connector: JourneyConnector }) {
  const [limit, setLimit] = useState(() => {
    const unit = unitOf(connector.withinSeconds ?? secondsPer.hour);
    return { unit, amount: connector.withinSeconds ? String(connector.withinSeconds / secondsPer[unit]) : "" };
  });
  const set = (fields: Partial<JourneyConnector>) => change({ connectors: patched(connectors, connector, fields) });
  const changeLimit = ({ amount = limit.amount, unit = limit.unit }: Partial<typeof limit>) => {
    setLimit({ amount, unit });
    set({ withinSeconds: amount === "" ? undefined : Math.round(Number(amount) * secondsPer[unit]) });
  };
  return (
    <Card
      header={<strong className="truncate">{stepName(nodes.find(({ id }) => id === connector.from))}</strong>}
      removeLabel={t("disconnect")}
      onRemove={() => change({ connectors: without(connectors, connector) })}
    >
      <div className="row">
        <span aria-hidden="true">{t("within")}</span>
        <Field label={t("within")} hideLabel error={errorAt(`/connectors/${connectors.indexOf(connector)}`)}>
          <Input
            type="number"
            min={0}
            step="any"
            placeholder={t("noLimit")}
            value={limit.amount}
            onChange={(event) => changeLimit({ amount: event.target.value })}
          />
        </Field>
        <ChoiceField
          label={t("unit")}
          hideLabel
          options={timeUnits}
          text={(unit) => t(`unit.${unit}`)}
          value={limit.unit}
          onChange={(unit) => changeLimit({ unit })}
        />
      </div>
      <Checkbox
        label={t("sameConversation")}
        checked={!!connector.sameConversation}
        onChange={(sameConversation) => set({ sameConversation })}
      />
    </Card>
  );
}
