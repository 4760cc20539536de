// The shop's consent banner and privacy controls, and its own events for the tracking script.

import type { TrackingApi } from "../tracking/siteApi";
import { find } from "./find";

const choiceKey = "fernway-consent";

function whenReady(callback: (tracking: TrackingApi) => void): void {
  window.tandemTrackingReady ??= [];
  window.tandemTrackingReady.push(callback);
}

export function track(name: string, attributes: Record<string, string | number>): void {
  whenReady((tracking) => tracking.track(name, attributes));
}

export function isAllowed(): boolean {
  return localStorage.getItem(choiceKey) === "yes";
}

function applyChoice(): void {
  const isGiven = isAllowed();
  const hasChosen = localStorage.getItem(choiceKey) !== null;
  find("#consent").hidden = hasChosen;
  find("#change-consent").textContent = isGiven ? "Stop tracking" : "Start tracking";
  find("#privacy p").textContent = isGiven ? "We follow your visit with a cookie." : "Your visit is not tracked.";
  if (hasChosen) whenReady((tracking) => tracking.consent(isGiven));
}

function choose(isGiven: boolean): void {
  localStorage.setItem(choiceKey, isGiven ? "yes" : "no");
  applyChoice();
}

async function forget(tracking: TrackingApi): Promise<void> {
  try {
    const wasKnown = await tracking.forget();
    choose(false);
    find("#privacy p").textContent = wasKnown
      ? "We have erased your visits, and no longer track you."
      : "This browser has no cookie of ours, so no visit is linked to it.";
  } catch {
    find("#privacy p").textContent = "Your visits could not be erased. Please try again.";
  }
}

export function askForConsent(): void {
  for (const button of document.querySelectorAll<HTMLElement>("[data-consent]")) {
    button.addEventListener("click", () => {
      choose(button.dataset.consent === "yes");
      find("main").focus({ preventScroll: true });
    });
  }
  find("#change-consent").addEventListener("click", () => choose(!isAllowed()));
  find("#forget").addEventListener("click", () => whenReady(forget));
  window.addEventListener("storage", ({ key }) => key === choiceKey && applyChoice());
  find("#privacy").hidden = false;
  applyChoice();
}
