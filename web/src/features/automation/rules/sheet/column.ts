import type { ReactNode } from "react";
import type { Choice, Side } from "../model";

export interface SheetColumn {
  name: string;
  /** Absent for the note. */
  side?: Side;
  header: ReactNode;
  /** The meaning of an empty cell. */
  placeholder?: string;
  /** Examples of valid cells. */
  hint: string;
  choices?: Choice[];
  takesSeveral?: boolean;
}
