import type { VisitorSegment } from "../../../../shared/api/generated";
import { EditorPage, type EditorProps, KindPage, SelectField } from "../../../../shared/editing";
import { type Column, Section } from "../../../../shared/ui";
import { segments } from "../kinds";
import { Conditions, describeCondition, describeFilter, EventFilters } from "./conditions";
import { partNeeds, type References } from "./documents";
import { PartForm, siteColumn, usePartEditor } from "./PartForm";
import { t } from "./texts";

type Draft = Partial<VisitorSegment>;

const blank: Draft = { scope: "visit" };
const scopes = (["visit", "visitor"] as const).map((id) => [id, t(`scope.${id}`)] as const);

const definition = ({ attributes, pattern }: VisitorSegment) =>
  [...(attributes ?? []).map(describeCondition), pattern?.map(describeFilter).join(" → ")].filter(Boolean).join("; ");

const columns = (references: References): Column<VisitorSegment>[] => [
  siteColumn(references),
  { header: t("definition"), cell: definition, wide: true, secondary: true },
];

export function SegmentsPage() {
  return <KindPage kind={segments} needs={partNeeds} columns={columns} blank={blank} Editor={SegmentEditor} />;
}

function SegmentEditor(props: EditorProps<Draft, References>) {
  const editor = usePartEditor(segments, props);
  const { pattern, endsWith } = editor.document;
  return (
    <EditorPage editor={editor}>
      <div className="editing-narrow">
        <PartForm editor={editor} references={props.references}>
          <Section title={t("attributes")} description={t("attributesAbout")}>
            <Conditions at="/attributes" />
          </Section>
          <Section title={t("pattern")} description={t("patternAbout")}>
            <EventFilters at="/pattern" ordered />
            {!!pattern?.length && <SelectField at="/scope" label={t("scope")} options={scopes} />}
          </Section>
          {!!(pattern?.length || endsWith?.length) && (
            <Section title={t("endsWith")} description={t("endsWithAbout")}>
              <EventFilters at="/endsWith" />
            </Section>
          )}
        </PartForm>
      </div>
    </EditorPage>
  );
}
