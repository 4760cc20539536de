import { type ReactNode, useState } from "react";
import { upload, useLoad } from "../../../../shared/api";
import type { ContactFilePreview, ContactList } from "../../../../shared/api/generated";
import { LeaveGuard } from "../../../../shared/editing";
import {
  Banner,
  Button,
  ErrorState,
  Field,
  LinkButton,
  Section,
  Select,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import { contactLists } from "../kinds";
import { headingOf, valueColumns } from "../lists/fields";
import { ImportReport, RefusedRows } from "./ImportReport";
import { isPartial, readPreview } from "./preview";
import { t } from "./texts";
import { ImportStatus, useImport } from "./useImport";

type Mapping = Record<string, string>;

interface ContactImportProps {
  list: ContactList;
  file: File;
  /** For a list that was made from this file: returns to its columns, or removes it if the user gives up. */
  draft?: { onBack: () => void; onDiscard: () => void };
  /** Shown first, until the import starts. */
  children?: ReactNode;
}

/** Shows how a file's rows will be read, imports them, and reports the result. */
export function ContactImport({ list, file, draft, children }: ContactImportProps) {
  const [chosen, setChosen] = useState<Mapping>({});
  const mapping = JSON.stringify(chosen);
  const preview = useLoad((signal) => readPreview(file, { list: list.id, mapping }, signal), [mapping], {
    keepPrevious: true,
  });
  const run = useImport();
  if (run.result)
    return (
      <Section title={t("imported", { name: file.name })}>
        <ImportReport file={file} result={run.result} />
        <div className="contacts-buttons row">
          <LinkButton variant="primary" to={`${contactLists.path}/${list.id}`}>
            {t("openList")}
          </LinkButton>
        </div>
      </Section>
    );
  const headings = { ...preview.data?.mapping, ...chosen };
  const isMapped = list.columns.every(({ name }) => headings[name] !== undefined);
  const hasRows = !!preview.data?.result.added || isPartial(file);
  const start = () =>
    run.start((options) =>
      upload("/contact-lists/{id}/imports", { ...options, path: { id: list.id }, query: { mapping }, body: file }),
    );
  const check = (data: ContactFilePreview) => (
    <>
      {(!draft || !isMapped || Object.keys(chosen).length > 0) && (
        <MappingFields
          list={list}
          among={data.headings}
          mapping={headings}
          onChange={(change) => setChosen({ ...chosen, ...change })}
        />
      )}
      {isMapped && <CheckedRows list={list} file={file} preview={data} />}
    </>
  );
  return (
    <>
      {!run.isRunning && (
        <>
          {children}
          {preview.error === undefined ? (
            <WhenLoaded result={preview}>{check}</WhenLoaded>
          ) : (
            <ErrorState error={preview.error} onRetry={preview.reload} />
          )}
        </>
      )}
      <ImportStatus file={file} of={run} />
      {!run.isRunning && (
        <div className="contacts-buttons row">
          {draft && <Button onClick={draft.onBack}>{t("back")}</Button>}
          <Button variant="primary" disabled={!isMapped || !hasRows} onClick={start}>
            {t("import")}
          </Button>
        </div>
      )}
      <LeaveGuard active={run.isRunning || !!draft} onDiscard={draft?.onDiscard} />
    </>
  );
}

interface MappingFieldsProps {
  list: ContactList;
  among: string[];
  mapping: Mapping;
  onChange: (change: Mapping) => void;
}

function MappingFields({ list, among, mapping, onChange }: MappingFieldsProps) {
  const headings = [...new Set(among)].filter(Boolean);
  // Headings have no spaces around them, so this is none of them.
  const undecided = " ";
  return (
    <Section title={t("mapping")} description={t("mappingAbout")}>
      <div className="contacts-grid">
        {list.columns.map((column) => {
          const value = mapping[column.name] ?? undecided;
          const heading = headingOf(column);
          return (
            <Field
              key={column.name}
              label={heading}
              error={value === undecided ? t("missing", { heading }) : undefined}
            >
              <Select value={value} onChange={({ target }) => onChange({ [column.name]: target.value })}>
                {value === undecided && <option value={undecided}>{t("chooseHeading")}</option>}
                {headings.map((each) => (
                  <option key={each} value={each}>
                    {each}
                  </option>
                ))}
                <option value="">{t("leaveEmpty")}</option>
              </Select>
            </Field>
          );
        })}
      </div>
    </Section>
  );
}

function CheckedRows({
  list,
  file,
  preview: { contacts, result },
}: {
  list: ContactList;
  file: File;
  preview: ContactFilePreview;
}) {
  const rows = contacts.slice(0, 5).map((values, index) => ({ id: String(index), values }));
  return (
    <>
      <Banner tone={result.added > 0 ? "success" : "warning"}>
        {t(isPartial(file) ? "checkedPart" : "checked", { count: result.added })}
      </Banner>
      {rows.length > 0 && (
        <Section title={t("firstRows")} description={t("firstRowsAbout")}>
          <div className="contacts-framed">
            <Table label={t("firstRows")} columns={valueColumns(list.columns)} rows={rows} scrolls />
          </div>
        </Section>
      )}
      {result.refused > 0 && (
        <Section title={t("badRows", { count: result.refused })} description={t("badRowsAbout")}>
          <RefusedRows result={result} limit={10} />
        </Section>
      )}
    </>
  );
}
