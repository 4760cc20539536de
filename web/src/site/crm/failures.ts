import { isolated } from "../../shared/text/direction";
import { t } from "./texts";

type Consequence =
  | "noClickToDial"
  | "noPresence"
  | "notCalled"
  | "notLinked"
  | "notConnected"
  | "notOpened"
  | "notSetInTandem"
  | "notSetInCrm";

/** Returns a handler that shows the consequence and its cause above the desktop, until the agent closes it. */
export function showFailure(consequence: Consequence): (error: unknown) => void {
  return (error) => {
    const banner = document.createElement("p");
    banner.setAttribute("role", "alert");
    const close = Object.assign(document.createElement("button"), { textContent: "×", onclick: () => banner.remove() });
    close.setAttribute("aria-label", t("close"));
    banner.append(`${t(consequence)} ${error instanceof Error ? isolated(error.message) : ""}`, close);
    document.querySelector("[role=alert]")?.remove();
    document.body.prepend(banner);
  };
}
