/** The documents of the tracking routes, as described in docs/integrator/tracking.md. */

export interface Settings {
  requireConsent: boolean;
  cookieDomain?: string;
  keepDays: number;
  searchParameters: string[];
  idleSeconds: number;
}

export interface VisitEvent {
  type: string;
  attributes: Record<string, string>;
}

export interface Offer {
  actionMap: string;
  action: "chat" | "bot" | "content";
  title: string;
  text: string;
  button?: string;
  link?: string;
  color?: string;
  /** For a chat or a bot: the token with which the widget starts its session. */
  visit?: string;
  name?: string;
  email?: string;
}

export interface Receipt {
  visit: string;
  offer?: Offer;
  /** The action map whose `offerShown` the server has accepted. */
  show?: string;
}
