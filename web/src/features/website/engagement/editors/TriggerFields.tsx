import type { ActionMap } from "../../../../shared/api/generated";
import { type BoundProps, ReferenceField, ReferencesField, useValue } from "../../../../shared/editing";
import { Banner, Field, Input, Section } from "../../../../shared/ui";
import { Conditions, EventFilters } from "./conditions";
import { ofSite, type References } from "./documents";
import { t } from "./texts";

export function TriggerFields({ site, references }: { site?: string; references: References }) {
  const { value: trigger = {}, error, set } = useValue<ActionMap["trigger"]>("/trigger");
  const { segments, events, conditions, outcome } = trigger;
  return (
    <Section title={t("trigger")} description={t("triggerAbout")}>
      {error && <Banner tone="danger">{error}</Banner>}
      <ReferencesField
        at="/trigger/segments"
        label={t("inSegments")}
        among={ofSite(references["visitor-segments"], site)}
      />
      <EventFilters at="/trigger/events" title={t("afterEvents")} />
      <Conditions at="/trigger/conditions" title={t("whileConditions")} />
      <div className="editing-row">
        <ReferenceField
          at="/trigger/outcome"
          label={t("scoreOf")}
          among={ofSite(references["site-outcomes"], site)}
          none={t("anyScore")}
          onChange={(chosen) => chosen || set({ segments, events, conditions })}
        />
        {outcome && (
          <>
            <PercentField at="/trigger/scoreDrop" label={t("scoreDrop")} hint={t("scoreDropHint")} least={1} />
            <PercentField at="/trigger/minimumScore" label={t("minimumScore")} least={0} />
            <PercentField at="/trigger/maximumScore" label={t("maximumScore")} least={0} />
          </>
        )}
      </div>
    </Section>
  );
}

/** Edits a share from 0 to 1 in percent. */
function PercentField({ at, least, ...field }: Omit<BoundProps, "onChange"> & { least: number }) {
  const { value, error, readOnly, set } = useValue<number>(at);
  const percent = typeof value === "number" ? Number((100 * value).toFixed(6)) : undefined;
  // The server's message would give the range as shares.
  const isOutOfRange = percent !== undefined && (percent < least || percent > 100);
  return (
    <Field error={error && isOutOfRange ? t("percentRange", { least }) : error} {...field}>
      <Input
        type="number"
        value={percent ?? ""}
        readOnly={readOnly}
        onChange={({ target }) => set(target.value ? Number(target.value) / 100 : undefined)}
      />
    </Field>
  );
}
