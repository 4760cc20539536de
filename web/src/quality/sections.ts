import type { AreaSection } from "../shell";

/** The pages of the area, in the order of its navigation. Each owns the paths below its own, and loads with `lazy`. */
export const sections: readonly AreaSection[] = [];
