import type { Masking } from "./masking";
import { descendants, isField, lineage } from "./tree";

type Submitter = HTMLButtonElement | HTMLInputElement;

function isSubmitter(element: Element): element is Submitter {
  const isButton = element instanceof HTMLButtonElement || element instanceof HTMLInputElement;
  return isButton && ["submit", "image"].includes(element.type);
}

/** Whether following an address would end the sharing: it leads to another site or another tab. */
function leavesPage(address: string | null, target: string | null): boolean {
  const opensTab = !["", "_self", "_top", "_parent"].includes(target ?? "");
  try {
    const { origin, protocol } = new URL(address ?? "", document.baseURI);
    return opensTab || (origin !== location.origin && protocol !== "javascript:");
  } catch {
    return true;
  }
}

/** Decides which parts of the page an agent cannot use. */
export class Blocking {
  selectors: string[] = [];

  constructor(private readonly masking: Masking) {}

  /** Whether the element is blocked for a reason of its own. All that is in it is blocked too. */
  blocks(element: Element): boolean {
    if (this.isListed(element) || this.masking.has(element)) return true;
    if (element instanceof HTMLLabelElement) {
      const { control } = element;
      return !!control && lineage(control).some((other) => !(other instanceof HTMLLabelElement) && this.blocks(other));
    }
    if (isSubmitter(element)) return !!element.form && this.blocksForm(element.form, element);
    if (element.localName !== "a" && element.localName !== "area") return false;
    const address = element.getAttribute("href") ?? element.getAttribute("xlink:href");
    return element.hasAttribute("download") || leavesPage(address, element.getAttribute("target"));
  }

  covers(element: Element): boolean {
    return lineage(element).some((other) => this.blocks(other));
  }

  /** Whether the element has a blocked control in it, to which the site may pass a click on. */
  surrounds(element: Element): boolean {
    return descendants(element).some((inner) => this.isListed(inner) || (isField(inner) && this.masking.has(inner)));
  }

  /** A form with one blocked submit button cannot be sent in any other way either. */
  blocksForm(form: HTMLFormElement, submitter?: Element | null): boolean {
    const setting = (name: string) => submitter?.getAttribute(`form${name}`) ?? form.getAttribute(name);
    if (leavesPage(setting("action"), setting("target"))) return true;
    const buttons = (form.getRootNode() as ParentNode).querySelectorAll("button, input");
    const own = [...buttons].filter((button) => isSubmitter(button) && button.form === form);
    return [form, ...own].flatMap(lineage).some((element) => this.isListed(element) || this.masking.has(element));
  }

  private isListed(element: Element): boolean {
    if (element instanceof HTMLInputElement && element.type === "file") return true;
    return element.hasAttribute("data-tandem-block") || this.selectors.some((selector) => element.matches(selector));
  }
}
