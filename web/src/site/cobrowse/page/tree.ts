export type Root = Document | ShadowRoot;
export type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

export function isField(node: unknown): node is Field {
  return node instanceof HTMLInputElement || node instanceof HTMLTextAreaElement || node instanceof HTMLSelectElement;
}

/** Returns the element and the elements around it on screen, also across slots and shadow roots, innermost first. */
export function lineage(element: Element | null | undefined): Element[] {
  const elements: Element[] = [];
  for (let next = element; next; ) {
    elements.push(next);
    const parent: Node | null = next.assignedSlot ?? next.parentNode;
    next = parent instanceof ShadowRoot ? parent.host : parent instanceof Element ? parent : null;
  }
  return elements;
}

/** Returns the elements in an element, also those in open shadow roots. */
export function descendants(parent: Element | ShadowRoot): Element[] {
  const elements = [...parent.querySelectorAll("*")];
  const hosts = parent instanceof Element ? [parent, ...elements] : elements;
  return elements.concat(hosts.flatMap(({ shadowRoot }) => (shadowRoot ? descendants(shadowRoot) : [])));
}

export function focusedElement(): Element | null {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
  return element;
}

export function targetOf(event: Event): Element | undefined {
  return event.composedPath().find((target): target is Element => target instanceof Element);
}
