import { useState } from "react";
import { api, errorMessage, hasStatus, ownDivisions, randomId, useAction, useSession } from "../../../../shared/api";
import type { ContactFilePreview, ContactList } from "../../../../shared/api/generated";
import {
  DivisionField,
  FormContext,
  LeaveGuard,
  standingErrors,
  suggestId,
  TextField,
  withValue,
} from "../../../../shared/editing";
import { Banner, Button, Form, Page, rejectFields, Section, toastError } from "../../../../shared/ui";
import { contactLists } from "../kinds";
import { ColumnRows, type ListDraft, LocaleFields } from "../lists/fields";
import { t as listText } from "../lists/texts";
import { ContactImport } from "./ContactImport";
import { FileChoice } from "./FileChoice";
import { readPreview } from "./preview";
import { t } from "./texts";

/** Makes a list from a file. The server checks rows against a stored list, so the list is saved before the import. */
export function NewListPage() {
  const divisions = ownDivisions(useSession());
  const [source, setSource] = useState<{ file: File; preview: ContactFilePreview }>();
  const [document, setDocument] = useState<ListDraft>({ name: "", columns: [], division: divisions?.[0] });
  const [sent, setSent] = useState<ListDraft>();
  const [saved, setSaved] = useState<ContactList>();
  const [isChecking, setChecking] = useState(false);

  const open = useAction(async (file: File) => {
    const preview = await readPreview(file);
    const isSame = preview.headings.join() === source?.preview.headings.join();
    setSource({ file, preview });
    setDocument((last) => ({
      ...last,
      name: last.name || file.name.replace(/\.\w+$/, ""),
      columns: isSame ? last.columns : preview.columns,
    }));
  });
  const save = useAction(async () => {
    setSent(document);
    const path = { id: saved?.id ?? (suggestId(document.name ?? "") || randomId()) };
    const list = await api.put("/contact-lists/{id}", { path, body: document, createOnly: !saved }).catch((failure) => {
      rejectFields({ "/name": hasStatus(failure, 412) && t("nameTaken") });
      throw failure;
    });
    setSaved(list);
    setChecking(true);
  });
  const discard = () => saved && api.delete("/contact-lists/{id}", { path: { id: saved.id } }).catch(toastError);

  const errors = standingErrors(save.error, sent, document);
  const set = (pointer: string, value: unknown) => setDocument((last) => withValue(last, pointer, value) as ListDraft);
  const form = source && (
    <FormContext.Provider value={{ document, errors, readOnly: false, set }}>
      <Form error={save.error} onSubmit={save.run}>
        <Section title={t("list")}>
          <div className="editing-row">
            <TextField at="/name" label={t("listName")} />
            <DivisionField divisions={divisions} />
          </div>
          <LocaleFields />
        </Section>
        <Section title={listText("columns")} description={listText("columnsAbout")}>
          <ColumnRows file={source.preview} />
        </Section>
        <div className="contacts-buttons row">
          <Button type="submit" variant="primary" busy={save.busy}>
            {t("checkRows")}
          </Button>
        </div>
      </Form>
      <LeaveGuard active onDiscard={discard} />
    </FormContext.Provider>
  );
  return (
    <Page
      key={String(isChecking)}
      title={listText("newFromFile")}
      parent={{ label: contactLists.title, to: contactLists.path }}
    >
      <div className="contacts-import stack">
        {isChecking && saved && source ? (
          <ContactImport
            list={saved}
            file={source.file}
            draft={{ onBack: () => setChecking(false), onDiscard: discard }}
          />
        ) : (
          <>
            {open.error !== undefined && <Banner tone="danger">{errorMessage(open.error)}</Banner>}
            <FileChoice file={source?.file} onChoose={open.run} />
            {form}
          </>
        )}
      </div>
    </Page>
  );
}
