import type { ReactNode } from "react";
import {
  type DocumentKind,
  type Editor,
  EditorForm,
  type EditorProps,
  nameOf,
  SelectField,
  useEditor,
} from "../../../../shared/editing";
import type { Column } from "../../../../shared/ui";
import { usualSite } from "../SitePage";
import type { References } from "./documents";
import { t } from "./texts";
import { useVocabulary, VocabularyContext } from "./vocabulary";

/** A segment, an outcome or an action map. It has the division of its site. */
interface Part {
  id?: string;
  name?: string;
  site?: string;
  division?: string | null;
}

export function usePartEditor<Draft extends Part>(
  kind: DocumentKind,
  { initial, references }: EditorProps<Draft, References>,
) {
  const site = initial.data.site ? undefined : usualSite(references["tracking-sites"]);
  const data = site ? { ...initial.data, site: site.id, division: site.division } : initial.data;
  return useEditor(kind, { ...initial, data });
}

export function siteColumn<Row extends Part>(references: References): Column<Row> {
  const name = ({ site }: Row) => nameOf(references["tracking-sites"], site);
  return { header: t("site"), cell: name, sortBy: name };
}

interface PartFormProps {
  editor: Editor<Part>;
  references: References;
  general?: ReactNode;
  children: ReactNode;
}

export function PartForm({ editor, references, general, children }: PartFormProps) {
  const { "tracking-sites": sites = [] } = references;
  const vocabulary = useVocabulary(editor.document.site, references);
  const site = (
    <SelectField
      at="/site"
      label={t("site")}
      options={[[undefined, t("choose")], ...sites.map(({ id, name }) => [id, name] as const)]}
      onChange={(chosen) => editor.set("/division", sites.find(({ id }) => id === chosen)?.division)}
    />
  );
  return (
    <VocabularyContext.Provider value={vocabulary}>
      <EditorForm editor={editor} owner={site} general={general}>
        {children}
      </EditorForm>
    </VocabularyContext.Provider>
  );
}
