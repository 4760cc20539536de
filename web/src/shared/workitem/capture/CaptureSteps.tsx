import type { CaptureStep, CaptureValue } from "../../api/generated";
import { formatDateTime, labelOf } from "../../text";
import { Badge } from "../../ui";
import { t } from "./texts";
import "./steps.css";

const tones = { applied: "success", noMatch: "neutral", skipped: "neutral", failed: "danger" } as const;

export function fieldLabel(field: string): string {
  return field === "slaSeconds" || field === "slaDeadline" ? t(field) : labelOf(field.replace(/^attributes\./, ""));
}

export function valueText(value: string): string {
  const isTime = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value) && !Number.isNaN(Date.parse(value));
  return isTime ? formatDateTime(value) : value;
}

/** `verbatim` shows names and values as the source sent them. */
export function CaptureValues({ values, verbatim }: { values: readonly CaptureValue[]; verbatim?: boolean }) {
  if (values.length === 0) return null;
  return (
    <dl className="capture-values">
      {values.map(({ field, value }) => (
        <div key={field}>
          <dt>{verbatim ? field : fieldLabel(field)}</dt>
          <dd>{verbatim ? value : valueText(value)}</dd>
        </div>
      ))}
    </dl>
  );
}

function details({ version, rows, attempts, milliseconds }: CaptureStep): string {
  if (!version) return t("attempts", { count: attempts, milliseconds });
  return rows?.length ? t("rows", { count: rows.length, version, rows: rows.join(", ") }) : t("version", { version });
}

/** The look-ups and tables that ran for a task, each with the fields that it set or the reason why it failed. */
export function CaptureSteps({ steps }: { steps: readonly CaptureStep[] }) {
  if (steps.length === 0) return null;
  return (
    <ol className="capture-steps" aria-label={t("steps")}>
      {[...steps.entries()].map(([position, step]) => (
        <li key={position}>
          <div className="capture-step">
            <span>
              {t(step.kind)} <strong>{step.id}</strong>
            </span>
            <span className="muted">{details(step)}</span>
            <Badge tone={tones[step.outcome]}>{t(step.outcome)}</Badge>
          </div>
          {step.error && <p>{step.error}</p>}
          {step.outcome === "skipped" && <p className="muted">{t("skippedWhy")}</p>}
          <CaptureValues values={step.values} />
        </li>
      ))}
    </ol>
  );
}
