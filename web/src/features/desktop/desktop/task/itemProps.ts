import type { ItemProps } from "../../../../shared/workitem";
import type { Work } from "../model/work";
import type { Desktop } from "../state/Desktop";

/** Returns the work item as the shared components take it, or undefined for any other work. */
export function itemPropsOf(desktop: Desktop, { id, data, segment }: Work): ItemProps | undefined {
  const { item, worktype } = data;
  const canEdit = !!item?.worktype && segment?.role === "owner";
  return item && { item, worktype, canEdit, onChange: () => desktop.reloadAfterChange(id) };
}
