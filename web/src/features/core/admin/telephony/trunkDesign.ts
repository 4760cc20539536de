import type { Design } from "../kinds/design";
import { readPeers, stateColumn, transportColumn, transportLabels } from "./cells";
import { TrunkPreface } from "./TrunkPreface";
import { t } from "./texts";
import { t as trunkText } from "./trunkTexts";

const labels = {
  automatic: trunkText("automatic"),
  international: trunkText("international"),
  national: trunkText("national"),
  e164: trunkText("e164"),
  digits: trunkText("digits"),
  callerId: trunkText("callerId"),
  username: trunkText("username"),
  assertedIdentity: "P-Asserted-Identity",
  preferredIdentity: "P-Preferred-Identity",
  remotePartyId: "Remote-Party-ID",
  omitted: trunkText("omitted"),
  rfc4733: "RFC 4733",
  info: "SIP INFO",
  inband: trunkText("inband"),
  always: trunkText("always"),
  off: trunkText("off"),
};
const choices = ["dialFormat", "callerIdFormat", "fromUser", "identityHeader", "keys", "sessionTimers"];

export const trunks: Design = {
  readForList: (signal) => readPeers("trunks", signal),
  columns: (snapshot) => [
    { header: t("peer"), secondary: true, cell: ({ host, port }) => [host, port].filter(Boolean).join(":") },
    transportColumn,
    { header: t("maximumChannels"), secondary: true, cell: ({ maximumChannels }) => String(maximumChannels ?? "–") },
    stateColumn(snapshot),
  ],
  Preface: TrunkPreface,
  hints: {
    ...Object.fromEntries(choices.map((name) => [name, { labels }])),
    srtp: { when: ["transport", "tls"] },
    transport: { labels: transportLabels },
    authentication: { labels: { digest: t("authentication.digest"), address: t("authentication.address") } },
    password: { description: t("trunkPasswordHint") },
    addresses: { title: t("addresses"), items: { title: t("address") } },
    maximumChannels: { title: t("maximumChannels") },
    codecs: { items: { labels: { ulaw: "G.711 µ-law", alaw: "G.711 A-law", g722: "G.722" } } },
  },
  sections: [
    {
      title: t("peer"),
      description: t("peerAbout"),
      fields: ["name", "host", "port", "proxy", "enabled", "checksHealth"],
    },
    {
      title: t("security"),
      fields: [
        "transport",
        "srtp",
        "isPrivate",
        "username",
        "password",
        "authUsername",
        "registers",
        "authentication",
        "addresses",
      ],
    },
    {
      title: t("trunkCalls"),
      fields: ["callerId", "passesCallerId", "maximumChannels", "callsPerSecond", "codecs", "keys", "acceptsTransfers"],
    },
    {
      title: trunkText("numbers"),
      fields: ["dialFormat", "callerIdFormat", "plusPrefix", "nationalPrefix", "numberFormat"],
    },
    {
      title: trunkText("signalling"),
      description: trunkText("signallingAbout"),
      fields: ["fromUser", "fromDomain", "identityHeader", "sessionTimers", "marksPhoneNumbers", "rescuesCalls"],
    },
  ],
};
