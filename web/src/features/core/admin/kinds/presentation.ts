import type { Schema } from "./schema";

/** Fields that few users change, in whichever kind they occur. */
const rareEverywhere = [
  ...["timeoutSeconds", "pollSeconds", "retryHours", "requestsPerMinute", "concurrentRequests", "sendingLimits"],
  ...["apiUrl", "contentUrl", "tokenUrl", "consentKeywords", "content", "carrier"],
  ...["routing.language", "routing.skills", "routing.priority", "routing.keywordRules", "routing.lastAgent"],
  ...["routing.emergencyMessage", "translations", "routing.customerLanguage", "routing.translations"],
  "routing.repeatResponseHours",
];

/** Further rare fields of each kind, by their path. */
const rareByKind: Record<string, string> = {
  agents: "reconnectSeconds managedBy subject",
  "alert-destinations": "coverage intervalSeconds reminderHours",
  attendants: "attempts includesPhoneSystems",
  "bluesky-accounts": "serverUrl",
  "case-systems": "timeToLiveSeconds assignmentRetrySeconds",
  "desk-phones": "acceptsTransfers",
  "identity-providers": "scope usernameClaim nameClaim agentClaim linkBy sessionHours useUserInfo",
  "line-accounts": "groups",
  mailboxes:
    "aliases spam lists staffDomains authenticationServer routeByClaim " +
    "sending.fromAddress sending.quoteHistory sending.review",
  "mastodon-accounts": "characterLimit",
  "matrix-accounts": "encryptionNotice groupNotice",
  "mobile-apps": "appleUrl firebaseUrl",
  "oauth-clients": "tokenMinutes",
  organization: "conversationDays journeyDays cardNumbers",
  "payment-applications": "cardsWithoutCode maximumDeclines",
  "phone-numbers": "unassignedForward unassignedMessage emergencyGreeting provider",
  "phone-systems": "signInUrl syncMinutes presenceKey presenceMapping",
  "queue-thresholds": "minimumInteractions delaySeconds",
  queues:
    "ordering secondsPerPriorityPoint basePriority candidateWindow idleClock " +
    "declineReturn onAgentLost assumedHandleSeconds threadingHours",
  "sending-domains": "selector",
  "service-lines": "country skills language priority menu",
  "social-topics": "spikeWindowMinutes spikeMinimumAuthors spikeSensitivity",
  treatments: "order acknowledgement messageFormat table",
  trunks:
    "proxy authUsername callsPerSecond codecs keys acceptsTransfers numberFormat " +
    "fromUser fromDomain identityHeader sessionTimers marksPhoneNumbers rescuesCalls",
  "twilio-numbers": "messagingServiceSid",
  utilization: "mode capacity labels",
  "voice-queues": "intervalSeconds offerFromSeconds transcriptionProvider secureFlows",
  webhooks: "backlogLimit",
  "whatsapp-numbers": "listLabel",
};

/** The control of a text, or of each text in a list, by the field's name. */
const pickers: Record<string, string> = {
  country: "country",
  countries: "country",
  division: "division",
  divisions: "divisions",
  language: "language",
  languages: "language",
  customerLanguage: "language",
  translations: "translations",
  timeZone: "timeZone",
  allowedOrigins: "site",
  assetOrigins: "site",
  allowedParents: "site",
};

function withPicker(field: Schema, widget: string | undefined): Schema {
  if (!widget || field.enum || field["x-references"]) return field;
  return field.items ? { ...field, items: withPicker(field.items, widget) } : { "x-widget": widget, ...field };
}

/** Gives a kind's fields their pickers, and marks those that belong under Advanced. One that must be filled does not. */
export function presented(kind: string, schema: Schema): Schema {
  const rare = [...rareEverywhere, ...(rareByKind[kind]?.split(" ") ?? [])];
  const present = (object: Schema, prefix: string): Schema => {
    if (object.items) return { ...object, items: present(object.items, `${prefix}item.`) };
    if (!object.properties) return object;
    const fields = Object.entries(object.properties).map(([name, field]) => {
      const isRare = rare.includes(prefix + name) && !object.required?.includes(name);
      return [name, { isRare, ...withPicker(present(field, `${prefix}${name}.`), pickers[name]) }];
    });
    return { ...object, properties: Object.fromEntries(fields) };
  };
  return present(schema, "");
}
