export type { Area, AreaSection } from "./area";
export { ConnectionBanner } from "./ConnectionBanner";
export { CrashBoundary } from "./CrashBoundary";
export { EntryCard } from "./EntryCard";
export { NoAccessPage, NotFoundPage } from "./MessagePages";
export { passwordLength, passwordProblem } from "./password";
export { RailButton } from "./RailButton";
export { sectionedArea } from "./sectionedArea";
export { useEventStream } from "./useEventStream";
