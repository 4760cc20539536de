/** The groups of the navigation, in order. The first has no heading. */
export const groups = [
  "start",
  "routing",
  "people",
  "channels",
  "telephony",
  "colleagues",
  "access",
  "system",
] as const;
export type Group = (typeof groups)[number];
