import { toast } from "./Toast";
import { t } from "./texts";

/** Copies an element's text. Pages on plain HTTP have no clipboard, so there it selects the text. */
export async function copyContent(element: HTMLElement | null, confirmation: string): Promise<void> {
  if (!element) return;
  try {
    await navigator.clipboard.writeText(element.textContent ?? "");
    toast(confirmation);
  } catch {
    getSelection()?.selectAllChildren(element);
    toast(t("copyFailed"), "warning");
  }
}
