import { actionsSection, integrationsSection } from "../actions";
import { capturePointsSection } from "../capture";
import { flowReportsSection, flowsSection } from "../flows";
import { rulesSections } from "../rules";
import { scriptsSection } from "../scripts";
import type { AreaSection } from "../shell";
import { triggersSection } from "../triggers";
import { worktypeSections } from "../worktypes";

/** The features of the area, in the order of its navigation. */
export const sections: readonly AreaSection[] = [
  flowsSection,
  flowReportsSection,
  ...rulesSections,
  capturePointsSection,
  actionsSection,
  integrationsSection,
  scriptsSection,
  ...worktypeSections,
  triggersSection,
];
