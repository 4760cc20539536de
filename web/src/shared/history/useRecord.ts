import { useEffect, useState } from "react";
import { api, events, hasStatus, type Loaded, readPages, useLoad } from "../api";
import { accountChannel } from "../channels";
import { isSpoken, readSpoken } from "../conversation";
import { textFields } from "../text";
import { readWorktype } from "../workitem";
import type { RecordData } from "./record";

const pageSize = 200;

export interface LoadedRecord extends Loaded<RecordData> {
  showOlder: () => void;
  isLoadingOlder: boolean;
}

/** Loads everything about a conversation once. The server audits the access. */
export function useRecord(id: string): LoadedRecord {
  const [pages, setPages] = useState(1);
  // A refusal replaces the loaded conversation, whereas a failed load leaves it.
  const result = useLoad<{ record?: RecordData; pages?: number; refusal?: unknown }>(
    (signal) =>
      readRecord(id, pages, signal).then(
        (record) => ({ record, pages }),
        (error: unknown) => (hasStatus(error, 403, 404) ? { refusal: error } : Promise.reject(error)),
      ),
    [id],
  );
  const showOlder = () => {
    setPages(pages + 1);
    result.reload();
  };
  const isLoadingOlder = result.loading && result.data?.pages !== pages;
  return {
    ...result,
    data: result.data?.record,
    error: result.error ?? result.data?.refusal,
    showOlder,
    isLoadingOlder,
  };
}

/** Like `useRecord`, but loads the conversation again whenever it changes. */
export function useFollowedRecord(id: string): LoadedRecord {
  const record = useRecord(id);
  const { loading, reload } = record;
  const [isOutdated, setOutdated] = useState(false);
  useEffect(() => events.follow(id), [id]);
  useEffect(
    () => events.subscribe((frame) => frame.type === "changed" && frame.conversation === id && setOutdated(true)),
    [id],
  );
  // A reload aborts the running load, so on a slow connection a busy conversation would never appear.
  useEffect(() => {
    if (!isOutdated || loading) return;
    setOutdated(false);
    reload();
  }, [isOutdated, loading, reload]);
  return record;
}

/** A part can be missing because the server runs without its feature, or the user's role lacks it. */
function ifAllowed<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => (hasStatus(error, 403, 404) ? undefined : Promise.reject(error)));
}

async function readRecord(id: string, pages: number, signal: AbortSignal): Promise<RecordData> {
  const about = { path: { id }, signal };
  const [conversation, names, written, notes, summaries] = await Promise.all([
    api.get("/conversations/{id}", about),
    api.get("/conversations/{id}/names", about),
    readPages(
      (cursor) => api.get("/conversations/{id}/messages", { ...about, query: { cursor, limit: pageSize } }),
      pages,
    ),
    ifAllowed(api.get("/conversations/{id}/notes", about)),
    ifAllowed(api.get("/conversations/{id}/summaries", about)),
  ]);
  const isFromWeb = textFields(conversation.attributes).get("channel") === "web";
  const query = { after: (written.items.at(-1)?.number ?? 1) - 1 };
  const [customer, channel, spoken, item, visitor] = await Promise.all([
    conversation.customerId ? ifAllowed(api.get("/conversations/{id}/customer", about)) : undefined,
    accountChannel(conversation) ? ifAllowed(api.get("/conversations/{id}/channel", { ...about, query })) : undefined,
    isSpoken(conversation.mediaType) ? ifAllowed(readSpoken(id)) : undefined,
    conversation.mediaType === "workitem" ? api.get("/workitems/{id}", about) : undefined,
    isFromWeb ? ifAllowed(api.get("/conversations/{id}/visitor", about)) : undefined,
  ]);
  return {
    conversation,
    names,
    messages: [...written.items.reverse(), ...(spoken ?? [])],
    spoken,
    hasOlder: !!written.nextCursor,
    notes: notes?.items ?? [],
    summaries,
    customer,
    channel,
    item,
    rating: visitor?.ratings.at(-1),
    worktype: await readWorktype(item?.worktype),
  };
}
