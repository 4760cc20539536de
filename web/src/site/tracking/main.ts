import { attempt, report, withRetries } from "./http";
import type { Settings } from "./protocol";
import { publish } from "./siteApi";
import { Tracker } from "./tracker";

async function start(tag: HTMLScriptElement, site: string): Promise<void> {
  const url = new URL(`api/v1/widget/sites/${encodeURIComponent(site)}`, tag.src).href;
  const settings = await withRetries<Settings>(() => attempt(url));
  if (!settings) throw new Error("The site's settings could not be read.");
  const tracker = new Tracker(tag, site, url, settings);
  publish(tracker.api);
  // After the queued callbacks, which may refuse tracking on a site that needs no consent.
  queueMicrotask(() => tracker.start());
}

const script = document.currentScript;
const loaded = Symbol.for("tandem-tracking");
if (!(script instanceof HTMLScriptElement) || !script.dataset.site) {
  report('load tracking.js with a classic script tag that has a data-site="…" attribute.');
} else if (loaded in window) {
  report("tracking.js is already loaded on this page.");
} else {
  Reflect.set(window, loaded, true);
  start(script, script.dataset.site).catch(report);
}
