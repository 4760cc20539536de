import { api, hasStatus, useLoad } from "../../../../shared/api";
import { type Fact, Facts } from "../../../../shared/conversation";
import { labelOf } from "../../../../shared/text";
import { ErrorState, Section } from "../../../../shared/ui";
import { t } from "./texts";

/** The conversation's attributes and script values, for users who may read its transcript. */
export function ParticipantData({ id }: { id: string }) {
  const { data, error, reload } = useLoad(
    (signal) => api.get("/conversations/{id}/participant-data", { path: { id }, signal }),
    [id],
  );
  if (error && !hasStatus(error, 403, 404, 410)) return <ErrorState error={error} onRetry={reload} />;
  const facts = [data?.attributes, data?.fields]
    .flatMap((values) => Object.entries(values ?? {}).sort())
    .map(([name, value]): Fact => [labelOf(name), value]);
  return facts.length === 0 ? null : (
    <Section title={t("participantData")}>
      <Facts facts={facts} />
    </Section>
  );
}
