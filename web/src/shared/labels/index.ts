export { ConversationLabels } from "./ConversationLabels";
export { LabelChips } from "./LabelChips";
