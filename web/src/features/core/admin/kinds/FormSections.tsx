import type { ReactNode } from "react";
import { useQueryParameter } from "../../../../shared/router";
import { Section, Tabs } from "../../../../shared/ui";
import { t } from "../texts";
import type { Design, FormSection } from "./design";
import type { DocumentForm } from "./documentForm";
import type { DraftObject } from "./draft";
import { SchemaFields } from "./SchemaFields";

/** The fields of a document in the sections and tabs of its design. */
export function FormSections({ form, design, idField }: { form: DocumentForm; design: Design; idField: ReactNode }) {
  const [requested, setTab] = useQueryParameter("tab");
  const { tabs = [], sections = [] } = design;
  const placed = sections.flatMap(({ within, fields }) => within?.[0] ?? fields ?? []);
  const fields = Object.keys(form.schema.properties ?? {}).filter((name) => !placed.includes(name));
  const heading =
    sections.length > 0 ? { title: t("otherSettings") } : { title: t("settings"), description: form.kind.description };
  const all: FormSection[] = fields.length > 0 ? [...sections, { ...heading, fields }] : sections;
  const tab = (tabs.find(({ id }) => id === requested) ?? tabs[0])?.id;
  const content = (
    <fieldset className="stack" disabled={!form.kind.canWrite} tabIndex={form.kind.canWrite ? undefined : 0}>
      {all
        .filter((section) => (section.tab ?? tabs[0]?.id) === tab)
        .map((section) => (
          <Section key={section.title} title={section.title} description={section.description}>
            {section.Content ? (
              <section.Content form={form} />
            ) : (
              <SectionFields form={form} section={section} extra={section === all[0] && idField} />
            )}
          </Section>
        ))}
    </fieldset>
  );
  if (!tab) return content;
  return (
    <Tabs label={t("settings")} tabs={tabs} selected={tab} onSelect={setTab}>
      {content}
    </Tabs>
  );
}

function SectionFields({ form, section, extra }: { form: DocumentForm; section: FormSection; extra: ReactNode }) {
  const path = section.within ?? [];
  const replaced = (draft: DraftObject, [name, ...rest]: string[], value: DraftObject): DraftObject =>
    name === undefined ? value : { ...draft, [name]: replaced(draft[name] as DraftObject, rest, value) };
  return (
    <SchemaFields
      wide
      schema={path.reduce((schema, name) => schema.properties?.[name] ?? {}, form.schema)}
      pointer={path.map((name) => `/${name}`).join("")}
      value={path.reduce((draft, name) => draft[name] as DraftObject, form.draft)}
      onChange={(value) => form.setDraft(replaced(form.draft, path, value))}
      names={section.fields}
      extra={extra}
    />
  );
}
