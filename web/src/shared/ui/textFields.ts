/** Returns whether typing enters text in this element. */
export function isTextField(target: unknown): target is HTMLElement {
  return target instanceof HTMLElement && target.matches(":read-write");
}

/** Returns whether a field that has just appeared may take the focus: not from another field, or on a touch screen. */
export function mayTakeFocus(): boolean {
  return !isTextField(document.activeElement) && !matchMedia("(pointer: coarse)").matches;
}
