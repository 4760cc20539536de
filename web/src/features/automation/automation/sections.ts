import type { AreaSection } from "../../../shared/shell";
import { copilotsSection } from "../../desktop/copilots";
import { scriptsSection } from "../../desktop/scripts";
import { capturePointsSection } from "../../tasks/capture";
import { triggersSection } from "../../tasks/triggers";
import { worktypeSections } from "../../tasks/worktypes";
import { actionsSection, integrationsSection } from "../actions";
import { botReportsSection, botsSection } from "../bots";
import { flowReportsSection, flowsSection } from "../flows";
import { knowledgeSection } from "../knowledge";
import { rulesSections } from "../rules";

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
