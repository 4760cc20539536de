import uploadIcon from "icons/upload.svg";
import { api, useLoad, useSession } from "../../../../shared/api";
import type { ContactList } from "../../../../shared/api/generated";
import { EditorForm, type EditorProps, KindPage, newId, useEditor } from "../../../../shared/editing";
import { matchPath, usePath } from "../../../../shared/router";
import { NoAccessPage } from "../../../../shared/shell";
import { formatNumber } from "../../../../shared/text";
import { Banner, type Column, LinkButton, Section } from "../../../../shared/ui";
import { NewListPage } from "../files/NewListPage";
import { UploadPage } from "../files/UploadPage";
import { contactLists, newFromFilePath } from "../kinds";
import { ListEditorPage } from "../ListEditorPage";
import { Contacts } from "./Contacts";
import { ColumnRows, headingOf, type ListDraft, LocaleFields } from "./fields";
import { t } from "./texts";

const blank: ListDraft = {
  name: "",
  columns: [
    { name: "name", type: "text", heading: "Name" },
    { name: "phone", type: "phone", heading: "Phone" },
  ],
};

const columns: Column<ContactList>[] = [
  { header: t("contacts"), cell: ({ id }) => <Size id={id} />, numeric: true },
  { header: t("columns"), cell: (list) => list.columns.map(headingOf).join(", "), secondary: true, wide: true },
];

export function ListsPage() {
  const [session, path] = [useSession(), usePath()];
  const canImport = session.permissions.includes("contacts.change");
  const canCreate = canImport && contactLists.canManage(session);
  const target = matchPath("/outbound/lists/{id}/upload", path)?.id;
  if (target) return canImport ? <UploadPage key={target} id={target} /> : <NoAccessPage />;
  if (path === newFromFilePath) return canCreate ? <NewListPage /> : <NoAccessPage />;
  const actions = (
    <>
      <LinkButton to={`${contactLists.path}/${newId}`}>{contactLists.newTitle}</LinkButton>
      <LinkButton to={newFromFilePath} variant="primary" icon={uploadIcon}>
        {t("newFromFile")}
      </LinkButton>
    </>
  );
  return (
    <KindPage
      kind={contactLists}
      needs={[]}
      columns={() => columns}
      blank={blank}
      Editor={ListEditor}
      actions={canCreate ? actions : undefined}
    />
  );
}

function Size({ id }: { id: string }) {
  const { data, error } = useLoad((signal) => api.get("/contact-lists/{id}/size", { path: { id }, signal }), [id]);
  const placeholder = error === undefined ? "…" : "–";
  return <span>{data ? formatNumber(data.contacts) : placeholder}</span>;
}

function ListEditor({ initial }: EditorProps<ListDraft, unknown>) {
  const editor = useEditor(contactLists, initial);
  const { stored, document } = editor;
  const isRenamed =
    !editor.isNew && stored.columns.some(({ name }) => !document.columns.some((each) => each.name === name));
  return (
    <ListEditorPage editor={editor} rowsLabel={t("contacts")} rows={<Contacts list={{ ...stored, id: editor.id }} />}>
      <EditorForm editor={editor} general={<LocaleFields />}>
        <Section title={t("columns")} description={t("columnsAbout")}>
          <ColumnRows />
          {isRenamed && <Banner tone="warning">{t("renameWarning")}</Banner>}
        </Section>
      </EditorForm>
    </ListEditorPage>
  );
}
