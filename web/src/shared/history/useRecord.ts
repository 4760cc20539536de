import { useState } from "react";
import { api, hasStatus, type Loaded, readPages, useLoad } from "../api";
import { accountChannel } from "../channels";
import { isSpoken, readSpoken } from "../conversation";
import { textFields } from "../text";
import { readWorktype } from "../workitem";
import type { RecordData } from "./record";

const pageSize = 200;

export interface LoadedRecord extends Loaded<RecordData> {
  showOlder: () => void;
}

/** Loads everything about a conversation once. The server audits the access. */
export function useRecord(id: string): LoadedRecord {
  const [pages, setPages] = useState(1);
  const result = useLoad((signal) => readRecord(id, pages, signal), [id]);
  const showOlder = () => {
    setPages(pages + 1);
    result.reload();
  };
  return { ...result, showOlder };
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
  const [customer, channel, spoken, item, visitor] = await Promise.all([
    conversation.customerId ? ifAllowed(api.get("/conversations/{id}/customer", about)) : undefined,
    accountChannel(conversation) ? ifAllowed(api.get("/conversations/{id}/channel", about)) : undefined,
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
