import { Badge } from "../../../../shared/ui";
import type { StepChange } from "../model/changes";
import { type Catalogue, type FlowDocument, startId } from "../model/document";
import { fieldLabels } from "../model/problems";
import { t } from "../texts";

export const changeTones = { added: "success", removed: "danger", changed: "warning" } as const;

export function ChangeList({
  changes,
  flow,
  catalogue,
}: {
  changes: readonly StepChange[];
  flow: FlowDocument;
  catalogue: Catalogue;
}) {
  if (changes.length === 0) return <p className="muted">{t("noChanges")}</p>;
  const schemaOf = (step: string) => catalogue.get(flow.steps.find(({ id }) => id === step)?.type ?? "")?.schema;
  return (
    <ul className="flows-changes stack" aria-label={t("changes")}>
      {changes.map(({ step, kind, fields }) => (
        <li key={step}>
          <details className="flows-details" open={kind === "changed"}>
            <summary>
              <strong>{step === startId ? t("settings") : step}</strong>{" "}
              <Badge tone={changeTones[kind]}>{t(`change.${kind}`)}</Badge>
            </summary>
            {fields.map(({ path, before, after }) => (
              <p key={path}>
                <span className="muted">{fieldLabels(schemaOf(step), path.split(".")).join(" › ")}</span>
                {before !== undefined && <del data-tone="danger">{before}</del>}
                {after !== undefined && <ins data-tone="success">{after}</ins>}
              </p>
            ))}
          </details>
        </li>
      ))}
    </ul>
  );
}
