import { api } from "../../../../shared/api";
import type { AssignedNumber } from "../../../../shared/api/generated";
import { Badge, Section } from "../../../../shared/ui";
import { Copyable } from "../access/Copyable";
import { displayName } from "../documents";
import { numberHoursHints, numberHoursSection } from "../hours/channelSections";
import type { Design } from "../kinds/design";
import { OrderLink } from "../numbers/carrierDesign";
import { t as adminText } from "../texts";
import { byId, namesIn, namesOf, readPeers, stateColumn, transportColumn, transportLabels } from "./cells";
import { limitDesigns } from "./limitDesigns";
import { PromptAudio, PromptPlayer } from "./PromptAudio";
import { paymentDesigns } from "./paymentDesigns";
import { t } from "./texts";
import { trunks } from "./trunkDesign";

const deskPhones: Design = {
  Preface: ({ form: { id, stored } }) =>
    stored ? (
      <Section title={t("onThePhone")} description={t("onThePhoneAbout")}>
        <Copyable label={adminText("username")} value={id} />
      </Section>
    ) : null,
  readForList: async (signal) =>
    Object.assign({}, ...(await Promise.all([namesOf("users")(signal), readPeers("phones", signal)]))),
  columns: (snapshot) => [
    { header: t("user"), secondary: true, cell: ({ user }) => namesIn(snapshot, "users", user) },
    transportColumn,
    stateColumn(snapshot),
  ],
  hints: {
    transport: { labels: transportLabels },
    srtp: { when: ["transport", "tls"] },
    password: { description: t("passwordHint") },
  },
  sections: [
    {
      title: t("phone"),
      description: t("phoneAbout"),
      fields: ["name", "password", "user", "transport", "srtp", "acceptsTransfers"],
    },
  ],
};

const recordingLabels = { off: t("recording.off"), announce: t("recording.announce"), ask: t("recording.ask") };

const phoneNumbers: Design = {
  ListFooter: OrderLink,
  readForList: namesOf("users", "ring-groups", "attendants", "queues", "service-lines", "flows"),
  columns: (snapshot) => [
    { header: t("number"), cell: ({ number }) => String(number) },
    {
      header: t("destination"),
      secondary: true,
      cell: ({ user, ringGroup, attendant, queue, serviceLine }) =>
        namesIn(snapshot, "users", user)[0] ??
        namesIn(snapshot, "ring-groups", ringGroup)[0] ??
        namesIn(snapshot, "attendants", attendant)[0] ??
        namesIn(snapshot, "queues", queue)[0] ??
        namesIn(snapshot, "service-lines", serviceLine)[0] ?? <Badge tone="warning">{t("unassigned")}</Badge>,
    },
    { header: t("flow"), secondary: true, cell: ({ flow }) => namesIn(snapshot, "flows", flow)[0] ?? "–" },
    {
      header: t("recording"),
      secondary: true,
      cell: ({ user, ringGroup, recording }) =>
        user || ringGroup ? "–" : recordingLabels[(recording as AssignedNumber["recording"]) ?? "off"],
    },
  ],
  hints: { ...numberHoursHints, recording: { labels: recordingLabels, description: t("recordingHint") } },
  sections: [
    { title: adminText("general"), fields: ["name", "number", "division"] },
    {
      title: t("destination"),
      description: t("destinationAbout"),
      fields: ["queue", "serviceLine", "flow", "user", "ringGroup", "attendant"],
    },
    { title: t("whileUnassigned"), fields: ["unassignedForward", "unassignedMessage"] },
    {
      title: t("callers"),
      fields: ["greeting", "recording", "language", "provider", "translations"],
    },
    numberHoursSection,
  ],
};

const numberPlans: Design = {
  columns: () => [
    { header: t("pattern"), wide: true, cell: ({ pattern }) => <code>{String(pattern)}</code> },
    { header: t("order"), numeric: true, cell: ({ order }) => String(order), sortBy: ({ order }) => Number(order) },
  ],
};

const outboundRoutes: Design = {
  readForList: namesOf("number-plans", "trunks"),
  columns: (snapshot) => [
    { header: t("plans"), cell: ({ plans }) => namesIn(snapshot, "number-plans", plans).join(", ") },
    {
      header: t("trunks"),
      secondary: true,
      wide: true,
      cell: ({ trunks, distribution }) =>
        namesIn(snapshot, "trunks", trunks).join(distribution === "random" ? ", " : t("thenSeparator")),
    },
    { header: t("divisions"), secondary: true, cell: ({ divisions }) => [divisions].flat().join(", ") || t("all") },
  ],
  hints: {
    trunks: { "x-widget": "rows", items: { title: t("trunk") } },
    distribution: {
      title: t("distribution"),
      labels: { sequential: t("distribution.sequential"), random: t("distribution.random") },
    },
  },
};

const voiceQueues: Design = {
  readForList: namesOf("queues", "voice-prompts"),
  columns: (snapshot) => [
    { header: t("queue"), cell: ({ queue }) => namesIn(snapshot, "queues", queue) },
    {
      header: t("music"),
      secondary: true,
      cell: ({ music }) => namesIn(snapshot, "voice-prompts", music)[0] ?? t("builtIn"),
    },
    {
      header: t("offers"),
      secondary: true,
      cell: ({ offersCallback, offersVoicemail }) =>
        [offersCallback && t("callback"), offersVoicemail && t("voicemail")].filter(Boolean).join(", ") || "–",
    },
  ],
  hints: { secureFlows: { "x-widget": "rows" } },
  sections: [
    { title: adminText("general"), fields: ["name", "queue", "division"] },
    {
      title: t("waiting"),
      fields: ["music", "message", "announcesPosition", "announcesWait", "intervalSeconds", "translations"],
    },
    {
      title: t("offers"),
      description: t("offersAbout"),
      fields: ["offersCallback", "offersVoicemail", "offerFromSeconds"],
    },
    {
      title: t("agents"),
      fields: ["callerId", "recordsOutbound", "agentsMayPause", "transcriptionProvider", "secureFlows"],
    },
  ],
};

const prompts: Design = {
  readForList: async (signal) => {
    const { items } = await api.get("/voice-prompt-audio", { signal });
    return { audio: byId(items.map(({ prompt, seconds }) => ({ id: prompt, seconds }))) };
  },
  columns: ({ audio }) => [
    { header: t("text"), wide: true, secondary: true, cell: ({ text }) => String(text ?? "–") },
    {
      header: t("audio"),
      cell: (prompt) => {
        const seconds = audio?.get(prompt.id)?.seconds;
        if (typeof seconds !== "number") return audio && <Badge tone="warning">{t("noAudio")}</Badge>;
        return <PromptPlayer id={prompt.id} name={displayName(prompt)} seconds={seconds} />;
      },
    },
  ],
  Preface: PromptAudio,
};

export const telephonyDesigns: Record<string, Design> = {
  trunks,
  "desk-phones": deskPhones,
  "phone-numbers": phoneNumbers,
  "number-plans": numberPlans,
  "outbound-routes": outboundRoutes,
  ...limitDesigns,
  "voice-queues": voiceQueues,
  "voice-prompts": prompts,
  ...paymentDesigns,
};
