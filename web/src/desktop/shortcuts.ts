/** Alt with D, E or F is left out because browsers use it. */
export const shortcuts = {
  accept: "alt+a",
  decline: "alt+x",
  queue: "alt+q",
  next: "alt+arrowdown",
  previous: "alt+arrowup",
  reply: "alt+r",
  note: "alt+n",
  responses: "alt+s",
  hold: "alt+h",
  park: "alt+p",
  consult: "alt+c",
  transfer: "alt+t",
  giveBack: "alt+b",
  takeNext: "alt+g",
  end: "alt+w",
  details: "alt+i",
} as const;
