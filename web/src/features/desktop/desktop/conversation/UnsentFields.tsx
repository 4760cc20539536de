// The fields in which the composer's text continues after the agent's part has ended.

import { Field, TextArea } from "../../../../shared/ui";
import { DraftFiles } from "../composer/DraftFiles";
import { maxFieldLength, useAutoFocus } from "../composer/useTextField";
import { withWrapUpNotes, wrapUpNotes } from "../model/unsent";
import type { Work } from "../model/work";
import { useDraft } from "../state/context";
import { t } from "../texts";

export function UnsentReplyField({ conversation }: { conversation: string }) {
  const [{ kind = "reply", reply }, update] = useDraft(conversation);
  const field = useAutoFocus(kind === "reply");
  return (
    <>
      <Field label={t("unsentDraft")} hint={t("unsentDraftHint")}>
        <TextArea
          ref={field}
          rows={2}
          dir="auto"
          maxLength={maxFieldLength}
          value={reply}
          onChange={({ target }) => update({ reply: target.value })}
        />
      </Field>
      <DraftFiles conversation={conversation} />
    </>
  );
}

export function NotesField({ work, hint }: { work: Work; hint?: string }) {
  const [draft, update] = useDraft(work.id);
  const notes = wrapUpNotes(work, draft);
  const field = useAutoFocus(!work.segment && notes !== "");
  return (
    <Field label={t("notes")} hideLabel hint={hint}>
      <TextArea
        ref={field}
        placeholder={t("wrapUpNotesHint")}
        rows={2}
        dir="auto"
        maxLength={maxFieldLength}
        value={notes}
        onChange={({ target }) => update(withWrapUpNotes(work, target.value))}
      />
    </Field>
  );
}
