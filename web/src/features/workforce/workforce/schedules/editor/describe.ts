import type { Shift } from "../../../../../shared/api/generated";
import { minute } from "../clock";
import { formatTimes } from "../format";
import type { Planning } from "../planning";
import { type Block, layoutOf } from "./shifts";

export function paidTime({ activities }: Shift, planning: Planning): number {
  const paid = activities.filter(({ code }) => planning.activities.get(code)?.isPaid);
  return paid.reduce((sum, { minutes }) => sum + minutes * minute, 0);
}

/** Returns "Break 10:00–10:15". */
export function describeBlock(block: Block, { activities, zone }: Planning): string {
  return `${activities.get(block.code)?.name ?? block.code} ${formatTimes(block, zone)}`;
}

/** Returns "08:00–16:00, Break 10:00–10:15". */
export function describeShift(shift: Shift, planning: Planning): string {
  const layout = layoutOf(shift);
  return [formatTimes(layout, planning.zone), ...layout.blocks.map((each) => describeBlock(each, planning))].join(", ");
}
