export const paths = {
  directory: "/directory",
  history: "/calls",
  voicemail: "/calls/voicemail",
  recordings: "/calls/recordings",
  settings: "/calls/settings",
};
