import { api } from "../../../../shared/api";
import type { ConversationChannel, Customer, Note, ReadMarks } from "../../../../shared/api/generated";
import type { Names } from "../model/conversationData";
import type { MessagePage } from "../model/transcript";

const idsInRequest = 20;

/** The parts of a conversation that the work list shows. Each absent part has to be read by its own route. */
export interface Overview {
  messages?: MessagePage;
  names?: Names | null;
  customer?: Customer | null;
  notes?: Note[] | null;
  marks?: ReadMarks | null;
  parts?: { channel?: ConversationChannel; unrecordedSegment?: string };
}

/** Reads several conversations together. No promise rejects: release 5f47f1c lacks the route. */
export function readOverviews(ids: readonly string[]): Map<string, Promise<Overview>> {
  const overviews = new Map<string, Promise<Overview>>();
  for (let first = 0; first < ids.length; first += idsInRequest) {
    const group = ids.slice(first, first + idsInRequest);
    const response = api.get("/conversation-overviews", { query: { ids: group.join() } }).catch(() => undefined);
    for (const id of group) {
      overviews.set(
        id,
        response.then((page) => (page?.items.find((each) => each.id === id) ?? {}) as Overview),
      );
    }
  }
  return overviews;
}
