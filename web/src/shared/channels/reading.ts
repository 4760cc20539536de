import { createContext } from "react";
import type { ReplyDraft } from "./extension";

export interface Reading {
  /** Messages with a lower number start collapsed. */
  openFrom: number;
  /** The number of the message that the draft answers, if the agent has chosen one. */
  answered?: number;
  /** Changes the draft and selects its tab. Absent if the reader cannot reply. */
  changeReply?: (change: (draft: ReplyDraft) => Partial<ReplyDraft>) => void;
}

/** The desktop provides it for a thread of mail. Other transcripts show every message open, without reply buttons. */
export const ReadingContext = createContext<Reading | undefined>(undefined);
