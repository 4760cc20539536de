export { CallPicker } from "./CallPicker";
export { type CallTarget, keyOf, PickedItem } from "./items";
export { PersonPicker } from "./PersonPicker";
export { type Colleague, describePresence, describeRole, PresenceAvatar, PresenceBadge, presences } from "./presence";
export { readUsers, useDirectory, useHasDirectory, useUsers } from "./useDirectory";
