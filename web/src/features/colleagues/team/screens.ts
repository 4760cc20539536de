export { AskPanel } from "./AskPanel";
export { FloatingMeeting } from "./meeting/MeetingView";
export { TeamScreen } from "./TeamScreen";
