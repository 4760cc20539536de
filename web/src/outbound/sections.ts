import { campaignsSection } from "../campaigns";
import type { AreaSection } from "../shell";

/** The features of the area, in the order of its navigation. */
export const sections: readonly AreaSection[] = [campaignsSection];
