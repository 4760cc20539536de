export { microphoneProblem } from "./audio/microphone";
export { CallNumber } from "./CallNumber";
export { CallBar } from "./call/CallBar";
export { CallStrip, useCallOnScreen } from "./call/CallStrip";
export { PhoneProvider, useCall, usePhone, useSoftphone } from "./context";
export { dialable } from "./numbers";
export { PhoneWarning } from "./PhoneWarning";
export { PhoneButton } from "./panel/PhoneButton";
export { useDial } from "./useDial";
