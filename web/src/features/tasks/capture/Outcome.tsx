import type { CapturedTask, CaptureMistake } from "../../../shared/api/generated";
import { Banner } from "../../../shared/ui";
import { CaptureSteps, fieldLabel } from "../../../shared/workitem";
import { t } from "./texts";

export const tones = {
  created: "success",
  duplicate: "neutral",
  held: "warning",
  failed: "danger",
  pending: "accent",
  discarded: "neutral",
} as const;

export const states = Object.keys(tones) as (keyof typeof tones)[];

export const mistakeText = ({ field, detail }: CaptureMistake) => (field ? `${fieldLabel(field)}: ${detail}` : detail);

/** The mistakes and steps of a task or a dry run. */
export function Outcome({ errors, steps, ignoredColumns }: Pick<CapturedTask, "errors" | "steps" | "ignoredColumns">) {
  return (
    <>
      {errors.length > 0 && (
        <Banner tone="danger">
          {errors.map(mistakeText).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </Banner>
      )}
      <CaptureSteps steps={steps} />
      {ignoredColumns.length > 0 && <p className="muted">{t("ignored", { columns: ignoredColumns.join(", ") })}</p>}
    </>
  );
}
