import { defineTexts } from "../../shared/text/catalogue";

export const t = defineTexts({
  close: "Close",
  noClickToDial: "Click to dial is off.",
  noPresence: "Presence is not synchronized. Reload the page.",
  notCalled: "The number was not called.",
  notLinked: "The call is not linked to this record.",
  notConnected: "Records do not open, because the CRM is not connected. Reload the page.",
  notOpened: "The customer's record did not open.",
  notSetInTandem: "Tandem's presence is unchanged.",
  notSetInCrm: "The CRM's presence is unchanged.",
  crmSilent: "The CRM does not respond.",
  desktopSilent: "The desktop does not respond.",
  signedOut: "Sign in to Tandem first.",
  invalidId: "The record's ID is not valid.",
  notLoaded: "{address} could not be loaded.",
  wrongSite: "Open this panel in {address}.",
  statusRefused: "Zendesk refused it. An administrator must give the connector its actions for the status.",
  presenceRefused: "Dynamics refused the presence {name}.",
} as const);
