import { useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { api, events } from "../../../../shared/api";
import type { NewMailDraft } from "../../../../shared/api/generated";
import type { ChannelComposerProps, ReplyDraft } from "../../../../shared/channels";
import { storedFileId } from "../../../../shared/conversation";
import { useLatest } from "../../../../shared/state";
import { maxAddresses } from "./recipients";

const saveIntervalMs = 1500;

/** The tab's requests for drafts run one at a time, so that an older text never replaces a newer one. */
let lastRequest: Promise<unknown> = Promise.resolve();

/** The saves of this tab whose `mailDraft` frame has not come back yet. Those frames need no read. */
let ownSaves = 0;

async function store(id: string, draft: ReplyDraft): Promise<void> {
  ownSaves += 1;
  await api.put("/conversations/{id}/mail-draft", { path: { id }, body: contentOf(draft) }).catch((error) => {
    ownSaves = 0;
    throw error;
  });
}

/** Leaves out the addresses that the server's schema would refuse, such as the first letter of one. */
function contentOf({ reply, attachments, options }: ReplyDraft): NewMailDraft {
  const { action = "reply", subject, to, cc, bcc, html } = options?.mail ?? {};
  const storable = (list?: string[] | null) =>
    list?.filter(({ length }) => length >= 3 && length <= 320).slice(0, maxAddresses);
  const mail = { action, subject, to: storable(to), cc: storable(cc), bcc: storable(bcc), html };
  const files = attachments.flatMap(({ url }) => storedFileId(url) ?? []);
  return { text: reply, files, options: { inReplyTo: options?.inReplyTo, mail } };
}

/** FNV-1a over the content's code points. */
function checksum(draft: ReplyDraft): number {
  let sum = 0x811c9dc5;
  for (const character of JSON.stringify(contentOf(draft)))
    sum = Math.imul(sum ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return sum;
}

const empty: ReplyDraft = { reply: "", attachments: [] };
const emptySum = checksum(empty);
const isChanged = (draft: ReplyDraft) => checksum(draft) !== (draft.savedAs ?? emptySum);

/** Clears the server's draft. After a failure, the composer shows it again if the conversation returns. */
export function clearServerDraft(id: string): void {
  lastRequest = lastRequest.then(() => store(id, empty)).catch(() => undefined);
}

/** Saves the draft on the server, and follows the server's draft unless this browser has unsaved changes. */
export function useServerDraft({ conversation: id, draft, onChange, isEditedElsewhere }: ChannelComposerProps) {
  const [hasFailed, setFailed] = useState(false);
  const current = useLatest(() => draft);
  const enqueue = (request: () => Promise<void>) => {
    lastRequest = lastRequest.then(request).then(
      () => setFailed(false),
      () => setFailed(true),
    );
    return lastRequest;
  };
  const save = useLatest((hasFocus = false) =>
    enqueue(async () => {
      const saving = current();
      // The tab that made the change saves it, unless the agent has come to this one.
      if (!isChanged(saving) || (isEditedElsewhere() && !hasFocus)) return;
      await store(id, saving);
      // The next request must see the new checksum.
      flushSync(() => onChange({ savedAs: checksum(saving) }));
    }),
  );
  const load = useLatest((signal: AbortSignal) =>
    enqueue(async () => {
      const before = current().savedAs;
      const { text, files, options } = await api.get("/conversations/{id}/mail-draft", { path: { id }, signal });
      const stored = { reply: text, attachments: files, options };
      const savedAs = checksum(stored);
      // Another tab of this browser may have saved a newer draft during the request.
      const isUpToDate = !isChanged(current()) && current().savedAs === before;
      if (isUpToDate && savedAs !== checksum(current())) onChange({ ...stored, savedAs, isCopy: true });
    }),
  );

  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const keepSaving = (): number => setTimeout(() => signal.aborted || save().then(keepSaving), saveIntervalMs);
    load(signal).then(keepSaving);
    addEventListener("focus", () => save(true).then(() => load(signal)), { signal });
    ownSaves = 0;
    const unsubscribe = events.subscribe(({ type }) => {
      if (type === "ready" || type === "reset") ownSaves = 0;
      if (type === "mailDraft" && ownSaves > 0) ownSaves -= 1;
      else if (type === "mailDraft" || type === "ready" || type === "reset") load(signal);
    });
    return () => {
      unsubscribe();
      controller.abort();
      save();
    };
  }, [load, save]);

  // The draft of a sent mail is cleared at once, so that no other browser offers it again.
  const isEmpty = checksum(draft) === emptySum;
  useEffect(() => {
    if (isEmpty) save();
  }, [isEmpty, save]);

  if (isEmpty) return undefined;
  if (!isChanged(draft)) return "draftSaved";
  return hasFailed ? "draftLocal" : undefined;
}
