import type { AreaSection } from "../../../shared/shell";
import { attemptsSection, campaignsSection } from "../campaigns";
import { contactSections } from "../contacts/sections";

/** The features of the area, in the order of its navigation. */
export const sections: readonly AreaSection[] = [campaignsSection, ...contactSections, attemptsSection];
