import { useMemo, useState } from "react";
import { hasStatus, useAction } from "../../../../shared/api";
import { idProblem, suggestId } from "../../../../shared/editing";
import { navigate, useQueryParameter } from "../../../../shared/router";
import { rejectFields } from "../../../../shared/ui";
import { formEdit } from "../changes/edits";
import { useReview } from "../changes/useReview";
import { type Fields, isSame, nameIn } from "../documents";
import { documentPath, newId } from "../paths";
import { t } from "../texts";
import type { Design } from "./design";
import type { DocumentForm, FormSource } from "./documentForm";
import { type DraftObject, toDocument, toDraft } from "./draft";
import type { Kind } from "./kind";
import type { Schema } from "./schema";

/** The state of a document's editor, and the action that saves the document together with its related fields. */
export function useDocumentForm(kind: Kind, design: Design, schema: Schema, loaded: FormSource) {
  const relatedOf = ({ stored, snapshot }: FormSource) => design.related?.read(stored?.id ?? newId, snapshot) ?? {};
  const start = (source: FormSource) => ({
    ...source,
    draft: toDraft(schema, { ...(source.stored ?? design.initial?.()), ...relatedOf(source) }) as DraftObject,
  });
  const [saved, setSaved] = useState(() => start(loaded));
  const [draft, setDraft] = useState(saved.draft);
  const [typedId, setId] = useState<string>();
  const [, setTab] = useQueryParameter("tab");
  const review = useReview();
  const { stored, snapshot } = saved;
  const id = stored?.id ?? typedId ?? suggestId(String(draft.name ?? ""));
  const nameOf = (fields?: Fields) =>
    kind.singleton ? kind.title : String(fields?.name ?? nameIn(snapshot, kind.id, id));

  const write = async (overwrite: boolean) => {
    const { document, problems } = toDocument(schema, draft);
    rejectFields({ ...problems, "/id": idProblem(id) });
    const related = relatedOf(saved);
    const own = Object.fromEntries(Object.entries(document).filter(([name]) => !(name in related)));
    const others = design.related?.edits(id, related, document, overwrite || !stored) ?? [];
    const plan = await review.save(
      [formEdit(kind.id, id, stored, own, overwrite), ...others],
      t("saved", { name: nameOf(own) }),
    );
    if (!plan) return;
    if (!stored) return navigate(documentPath(kind, id), { replace: true, force: true });
    const next = start({ stored: plan.after[kind.id]?.get(id), snapshot: { ...snapshot, ...plan.after } });
    setSaved(next);
    setDraft(next.draft);
  };
  const save = useAction((overwrite: boolean) =>
    write(overwrite).catch((error) => {
      const field = hasStatus(error, 422) && Object.keys(error.fieldErrors)[0]?.split("/")[1];
      if (field) setTab(design.sections?.find(({ within, fields }) => (within ?? fields)?.includes(field))?.tab ?? "");
      throw error;
    }),
  );

  const isDirty = useMemo(() => !isSame(draft, saved.draft), [draft, saved]);
  const form: DocumentForm = { kind, schema, id, stored, snapshot, draft, setDraft };
  return { form, name: nameOf(stored), setId, isDirty, save, review };
}
