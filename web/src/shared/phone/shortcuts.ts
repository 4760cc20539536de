export const shortcuts = {
  panel: "alt+o",
  answer: "alt+y",
  hangUp: "alt+u",
  mute: "alt+m",
  hold: "alt+h",
} as const;
