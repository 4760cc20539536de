import { attemptsSection, campaignsSection } from "../campaigns";
import { contactSections } from "../contacts/sections";
import type { AreaSection } from "../shell";

/** The features of the area, in the order of its navigation. */
export const sections: readonly AreaSection[] = [campaignsSection, ...contactSections, attemptsSection];
