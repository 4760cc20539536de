import { useContext } from "react";
import { ApiError } from "../../../../shared/api";
import { idProblem } from "../../../../shared/editing";
import { NoAccessPage, NotFoundPage } from "../../../../shared/shell";
import { Field, Input } from "../../../../shared/ui";
import { Editor, EditorLoader } from "../Editor";
import { adminPath, newId } from "../paths";
import { readDocuments, readSnapshot } from "../readDocuments";
import { inSentence, t } from "../texts";
import type { Design } from "./design";
import type { FormSource } from "./documentForm";
import { FormSections } from "./FormSections";
import { FormContext } from "./formContext";
import { type Kind, KindsContext } from "./kind";
import { loadReferences, type References } from "./references";
import { type Schema, withHints } from "./schema";
import { useDocumentForm } from "./useDocumentForm";

/** The editor of a configuration kind, generated from the kind's JSON Schema and arranged by its design. */
export function DocumentEditor({ kind, design, id }: { kind: Kind; design: Design; id: string }) {
  const kinds = useContext(KindsContext);
  const isNew = id === newId;
  if (isNew ? design.isFixed : idProblem(id)) return <NotFoundPage />;
  if (isNew && !kind.canWrite) return <NoAccessPage />;
  const properties = { ...withHints(kind.schema, design.hints), ...design.related?.schemas(kinds) };
  const schema = { ...kind.schema, properties };
  const load = async (signal: AbortSignal) => {
    const [found, snapshot] = await Promise.all([
      isNew ? undefined : readDocuments(kind, signal, id),
      readSnapshot(kinds, design.needs ?? [], signal),
    ]);
    if (found?.length === 0) throw new ApiError(404);
    return { source: { stored: found?.[0], snapshot }, references: await loadReferences(schema, snapshot, signal) };
  };
  return (
    <EditorLoader load={load}>
      {(loaded, restart) => <LoadedEditor kind={kind} design={design} schema={schema} restart={restart} {...loaded} />}
    </EditorLoader>
  );
}

interface LoadedEditorProps {
  kind: Kind;
  design: Design;
  schema: Schema;
  source: FormSource;
  references: References;
  restart: () => void;
}

function LoadedEditor({ kind, design, schema, source, references, restart }: LoadedEditorProps) {
  const { form, name, setId, isDirty, save, review } = useDocumentForm(kind, design, schema, source);
  const { id, stored } = form;
  const isFixed = kind.singleton || design.isFixed;
  const idField = !isFixed && (
    <Field label={t("id")} hint={stored ? undefined : t("idHint")} error={save.fieldErrors["/id"]}>
      <Input value={id} readOnly={!!stored} spellCheck={false} onChange={(event) => setId(event.target.value)} />
    </Field>
  );
  return (
    <FormContext.Provider value={{ errors: save.fieldErrors, references, readOnly: !kind.canWrite }}>
      <Editor
        title={stored ? name : t("create", { thing: kind.channel ? kind.singular : inSentence(kind.singular) })}
        parent={kind.singleton ? undefined : (design.parent ?? { label: kind.title, to: adminPath(kind.id) })}
        isNew={!stored}
        isDirty={isDirty}
        canWrite={kind.canWrite}
        save={save}
        restart={restart}
        remove={isFixed ? undefined : () => review.remove(kind.id, id, name, design.deleteDescription)}
        preface={design.Preface && <design.Preface form={form} />}
      >
        <FormSections form={form} design={design} idField={idField} />
        {review.dialog}
      </Editor>
    </FormContext.Provider>
  );
}
