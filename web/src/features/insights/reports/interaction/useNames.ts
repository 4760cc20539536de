import type { Dimension } from "../context";
import { useOptions } from "../view/options";

/** Returns a lookup of the names of a dimension's values. Without the dimension it loads nothing. */
export function useNames(dimensions: readonly Dimension[], dimension: string) {
  const { data } = useOptions(
    dimensions.find(({ id }) => id === dimension),
    { view: "interactions" },
  );
  return (wanted: string) => data?.find(({ id }) => id === wanted)?.label;
}
