import { lazy } from "react";

// Every user loads the provider. The screens load on first use.
const screens = () => import("./screens");

export const TeamScreen = lazy(async () => ({ default: (await screens()).TeamScreen }));
export const AskPanel = lazy(async () => ({ default: (await screens()).AskPanel }));
export const FloatingMeeting = lazy(async () => ({ default: (await screens()).FloatingMeeting }));
