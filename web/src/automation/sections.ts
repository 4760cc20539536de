import { actionsSection, integrationsSection } from "../actions";
import { botReportsSection, botsSection } from "../bots";
import { capturePointsSection } from "../capture";
import { copilotsSection } from "../copilots";
import { flowReportsSection, flowsSection } from "../flows";
import { knowledgeSection } from "../knowledge";
import { rulesSections } from "../rules";
import { scriptsSection } from "../scripts";
import type { AreaSection } from "../shell";
import { triggersSection } from "../triggers";
import { worktypeSections } from "../worktypes";

/** The features of the area, in the order of its navigation. */
export const sections: readonly AreaSection[] = [
  flowsSection,
  flowReportsSection,
  botsSection,
  botReportsSection,
  knowledgeSection,
  copilotsSection,
  ...rulesSections,
  capturePointsSection,
  actionsSection,
  integrationsSection,
  scriptsSection,
  ...worktypeSections,
  triggersSection,
];
