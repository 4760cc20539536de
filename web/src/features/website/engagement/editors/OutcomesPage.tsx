import { useContext } from "react";
import type { SiteOutcome } from "../../../../shared/api/generated";
import { EditorPage, type EditorProps, KindPage, TextField } from "../../../../shared/editing";
import { type Column, LinkButton, Section } from "../../../../shared/ui";
import { outcomes, paths } from "../kinds";
import { describeFilter, EventFilters } from "./conditions";
import { partNeeds, type References } from "./documents";
import { PartForm, siteColumn, usePartEditor } from "./PartForm";
import { t } from "./texts";
import { VocabularyContext } from "./vocabulary";

type Draft = Partial<SiteOutcome>;

const blank: Draft = { reachedBy: [{ event: "" }] };

const columns = (references: References): Column<SiteOutcome>[] => [
  siteColumn(references),
  { header: t("reachedBy"), cell: (row) => row.reachedBy.map(describeFilter).join(", "), wide: true, secondary: true },
];

export function OutcomesPage() {
  return <KindPage kind={outcomes} needs={partNeeds} columns={columns} blank={blank} Editor={OutcomeEditor} />;
}

function OutcomeEditor(props: EditorProps<Draft, References>) {
  const editor = usePartEditor(outcomes, props);
  const score = <LinkButton to={`${paths.scores}?site=${editor.stored.site}`}>{t("seeScore")}</LinkButton>;
  return (
    <EditorPage editor={editor} actions={!editor.isNew && score}>
      <div className="editing-narrow">
        <PartForm editor={editor} references={props.references}>
          <Section title={t("reachedBy")} description={t("reachedByAbout")}>
            <EventFilters at="/reachedBy" />
            <ValueAttribute {...editor.document} />
          </Section>
        </PartForm>
      </div>
    </EditorPage>
  );
}

function ValueAttribute({ reachedBy = [] }: Draft) {
  const { events } = useContext(VocabularyContext);
  const names = new Set(reachedBy.flatMap(({ event }) => [...(events.get(event)?.keys() ?? [])]));
  return (
    <TextField
      at="/valueAttribute"
      label={t("valueAttribute")}
      hint={t("valueAttributeHint")}
      suggestions={[...names]}
      optional
    />
  );
}
