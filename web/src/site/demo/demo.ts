import type { SiteApi } from "../widget/siteApi";
import { offerCalls } from "./call";
import { openShop } from "./shop";
import { askForConsent } from "./tracking";

const query = new URLSearchParams(location.search);
const deployment = query.get("deployment") ?? "demo";
/** The sample's tracked site has the deployment `demo`. */
const site = query.get("site") ?? (deployment === "demo" ? "demo" : undefined);

for (const link of document.querySelectorAll<HTMLElement>("[data-mode]")) {
  if (link.dataset.mode === deployment) link.setAttribute("aria-current", "page");
}

/** Connects the shop's buttons to the widget, as any site can through its JavaScript API. */
function connectButtons(chat: SiteApi): void {
  for (const button of document.querySelectorAll<HTMLButtonElement>("[data-chat]")) button.disabled = false;
  document.addEventListener("click", ({ target }) => {
    const data = (target as Element).closest<HTMLElement>("[data-chat]")?.dataset;
    if (!data) return;
    if (data.chat === "share") return chat.coBrowse();
    if (data.chat === "reset") {
      chat.reset();
      window.TandemTracking?.reset();
    }
    chat.setAttributes({ product: data.product ?? null });
    chat.open();
  });
}

/** A real site writes these tags into its HTML. The demo creates them because its address chooses their keys. */
function addScript(src: string, data: Record<string, string>): void {
  const script = document.createElement("script");
  script.src = src;
  Object.assign(script.dataset, data);
  document.head.append(script);
}

window.tandemChatReady = [connectButtons];
openShop();
void offerCalls();
addScript("/widget.js", { deployment });
if (site) {
  askForConsent();
  addScript("/tracking.js", { site });
}
