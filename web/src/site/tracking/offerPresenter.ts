import { chatLink } from "../widget/trackingLink";
import { report } from "./http";
import type { Offer, Receipt } from "./protocol";

/** Shows an offer's card, and returns the function that removes it. */
export type ShowCard = (offer: Offer, onAnswer: (isAccepted: boolean) => void) => () => void;

/** The element of offers.js, on which that script leaves its function. */
export type OffersScript = HTMLScriptElement & { showCard?: ShowCard };

/** Shows at most one offer on each page, and only after the server has counted it against its limits. */
export class OfferPresenter {
  private loading?: Promise<ShowCard | undefined>;
  private claimed?: { offer: Offer; showCard: ShowCard };
  private removeCard?: () => void;

  constructor(
    private readonly tag: HTMLScriptElement,
    private readonly record: (type: string, attributes: object) => void,
  ) {}

  /** `isLatest`: no later events are waiting, so the receipt describes the present page. */
  receive({ offer, show }: Receipt, isLatest: boolean): void {
    const { claimed } = this;
    if (this.removeCard) return;
    if (claimed && claimed.offer.actionMap === show) {
      const { actionMap } = claimed.offer;
      this.removeCard = claimed.showCard(claimed.offer, (isAccepted) => {
        this.record(isAccepted ? "offerAccepted" : "offerDeclined", { actionMap });
      });
    } else if (isLatest) {
      this.claimed = undefined;
      if (offer) void this.claim(offer);
    }
  }

  /** Removes the card, and allows the next offer. */
  clear(): void {
    this.removeCard?.();
    this.removeCard = undefined;
    this.claimed = undefined;
  }

  private async claim(offer: Offer): Promise<void> {
    const showCard = await this.load();
    const isCovered = document.hidden || chatLink()?.isOpen();
    // Only one claim is open, because the server would count each as shown.
    if (!showCard || isCovered || this.claimed) return;
    this.claimed = { offer, showCard };
    this.record("offerShown", { actionMap: offer.actionMap });
  }

  private load(): Promise<ShowCard | undefined> {
    this.loading ??= new Promise((resolve) => {
      const script: OffersScript = document.createElement("script");
      script.src = new URL("offers.js", this.tag.src).href;
      script.nonce = this.tag.nonce;
      script.onload = () => resolve(script.showCard);
      script.onerror = () => {
        report("offers.js could not be loaded.");
        this.loading = undefined;
        resolve(undefined);
      };
      document.head.append(script);
    });
    return this.loading;
  }
}
