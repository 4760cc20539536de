import "./workitem.css";

export { CaseDrafts } from "./CaseDrafts";
export { CaseForm } from "./CaseForm";
export { CaseInput, TimeInput } from "./CaseInput";
export { CompleteDialog } from "./CompleteDialog";
export { ConversationTasks, useConversationTasks } from "./ConversationTasks";
export { CaptureSteps, CaptureValues, fieldLabel, valueText } from "./capture/CaptureSteps";
export { CaptureTrail } from "./capture/CaptureTrail";
export { caseFacts, incomplete, labelFor, parseTexts, storedTexts } from "./caseValues";
export { History } from "./History";
export { Description, dueText, endText, itemFacts, RiskBadge, riskLabel, risks, Summary } from "./ItemFacts";
export { Links } from "./Links";
export { NewItemFields, useNewItem } from "./NewItemFields";
export { Panel } from "./Panel";
export {
  changeItem,
  freeStates,
  type ItemProps,
  type ListQuery,
  readWorkbins,
  readWorktype,
  takeNext,
} from "./requests";
export { StatusLabel, statusOf, statusTones } from "./StatusMenu";
