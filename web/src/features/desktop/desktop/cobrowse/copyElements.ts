import { isSharedAttribute, type PageNode } from "../../../../site/cobrowse";

const htmlTags = new Set(
  `a abbr address article aside b bdi bdo big blockquote body br button caption center cite code col colgroup data dd del
  details dfn dialog div dl dt em fieldset figcaption figure font footer form h1 h2 h3 h4 h5 h6 head header hgroup hr html i
  img input ins kbd label legend li link main mark menu meter nav ol optgroup option output p picture pre progress q rp rt
  ruby s samp search section select slot small span strike strong style sub summary sup table tbody td textarea tfoot th
  thead time tr tt u ul var wbr`.split(/\s+/),
);
const svgTags = new Set(
  `circle clipPath defs ellipse g line linearGradient marker mask path pattern polygon polyline radialGradient rect stop svg
  symbol text tspan use`.split(/\s+/),
);
const customTag = /^[a-z][a-z0-9]*-[a-z0-9-]*$/;
const maxAttributes = 100;

const covers: Record<string, string> = {
  masked: "repeating-linear-gradient(135deg,#c9ced6 0 5px,#e4e7eb 5px 10px)",
  unsupported: "#e4e7eb",
};

/** Creates an element that cannot run a script or load a document. Any other tag becomes a plain container. */
export function createElement(document: Document, { tag = "", svg }: PageNode): Element {
  if (svg) return document.createElementNS("http://www.w3.org/2000/svg", svgTags.has(tag) ? tag : "g");
  return document.createElement(htmlTags.has(tag) || customTag.test(tag) ? tag : "span");
}

function attributesOf(tag: string, node: PageNode): Map<string, string> {
  const given = Object.entries(node.attributes ?? {}).slice(0, maxAttributes);
  const attributes = new Map(given.filter(([name, value]) => isSharedAttribute(tag, name, value)));
  const source = node.source ?? "";
  if (tag === "img" && /^(https?:\/\/|data:image\/)/.test(source)) attributes.set("src", source);
  if (tag === "link" && /^https?:\/\//.test(source)) attributes.set("rel", "stylesheet").set("href", source);
  // The agent's own passwords and addresses must not be offered, and hidden digits are no number.
  if (tag === "input" || tag === "textarea") attributes.set("autocomplete", "off");
  const type = attributes.get("type")?.toLowerCase();
  if (tag === "input" && (type === "password" || (type === "number" && node.value?.includes("•")))) {
    attributes.set("type", "text");
  }
  if (node.layer === "modal") attributes.delete("open");
  const style = [attributes.get("style")];
  if (node.cover) {
    attributes.set("data-tandem-cover", node.cover);
    style.push(`background:${covers[node.cover]};box-sizing:border-box;flex:none;max-width:100%`);
  }
  if (node.blocked || node.cover) attributes.set("style", [...style, "cursor:not-allowed"].filter(Boolean).join(";"));
  return attributes;
}

export function setAttributes(element: Element, node: PageNode): void {
  const wanted = attributesOf(element.localName, node);
  for (const name of element.getAttributeNames()) {
    if (!wanted.has(name) && !(name === "open" && node.layer === "modal")) element.removeAttribute(name);
  }
  for (const [name, value] of wanted) if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/** Sets the value, the choice and the scroll position. The element must be in the document. */
export function setState(element: Element, { value, checked, scroll }: PageNode): void {
  const field = element as HTMLInputElement;
  const isField = element.localName === "input" || element.localName === "textarea";
  if (isField && value !== undefined && field.type !== "file" && field.value !== value) field.value = value;
  if (isField) field.checked = !!checked;
  if (element.localName === "option") (element as HTMLOptionElement).selected = !!checked;
  if (element !== element.ownerDocument.scrollingElement) scrollTo(element, scroll);
}

export function scrollTo(element: Element, [left, top] = [0, 0]): void {
  if (element.scrollLeft === left && element.scrollTop === top) return;
  element.scrollTo({ left, top, behavior: "instant" as ScrollBehavior });
}

/** Shows a dialog or a popover above the page, or takes it from there. */
export function setLayer(element: Element, { layer }: PageNode): void {
  const dialog = element as HTMLDialogElement;
  if (element.localName === "dialog" && element.matches(":modal") !== (layer === "modal")) {
    const focused = document.activeElement;
    dialog.open = layer !== "modal";
    if (layer === "modal") dialog.showModal();
    else dialog.close();
    // A modal dialog takes the focus, while the agent may be writing a reply.
    if (focused instanceof HTMLElement) focused.focus();
  } else if (dialog.popover && element.matches(":popover-open") !== (layer === "popover")) {
    if (layer === "popover") dialog.showPopover();
    else dialog.hidePopover();
  }
}
