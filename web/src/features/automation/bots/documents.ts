import icon from "icons/robot.svg";
import type { Listed, ListedKind } from "../../../shared/editing";
import { type Draft, hasService } from "./model";
import { botsPath } from "./paths";
import { t } from "./texts";
import { restored } from "./translation";

export const bots: ListedKind = {
  id: "bots",
  path: botsPath,
  icon,
  title: t("bots"),
  newTitle: t("newBot"),
  emptyTitle: t("noBots"),
  about: t("about"),
  deleteDescription: t("deleteHint"),
  hasDrafts: true,
  canManage: ({ permissions }) => permissions.includes("bots.edit"),
};

export type References = Partial<Record<"knowledge-bases" | "model-providers" | "wrap-up-codes", Listed[]>>;

export const defaultThreshold = 0.6;

/** Shows both kinds of intent: one that the bot answers, and one that collects a detail for an agent or a flow. */
export const starter: Draft = {
  language: "en",
  threshold: defaultThreshold,
  retries: 1,
  confirms: true,
  summary: true,
  intents: [
    {
      id: "opening-hours",
      label: t("starter.hours"),
      examples: t("starter.hours.examples").split("|"),
      reply: "{{openingHours}}",
    },
    {
      id: "track-order",
      label: t("starter.order"),
      examples: t("starter.order.examples").split("|"),
      slots: [{ name: "order", type: "text", prompt: t("starter.order.prompt") }],
    },
  ],
  noneExamples: t("starter.none.examples").split("|"),
};

/** Services wait for their own webhooks, so they get the longest timeout. */
const serviceSeconds = 10;

/** Keeps only the connection that the recognition uses. A service has no use for the starter's intents. */
export function withRecognition(bot: Draft, recognition: Draft["recognition"]): Draft {
  const { dialogflow, lex, serviceAccountKey, secretAccessKey, sessionToken, ...rest } = { ...bot, recognition };
  if (!hasService(rest)) return rest;
  const intents = JSON.stringify(bot.intents) === JSON.stringify(starter.intents) ? [] : bot.intents;
  const connection: Draft =
    recognition === "lex"
      ? { lex: { region: "", botId: "", aliasId: "", accessKeyId: "" } }
      : { dialogflow: { edition: "cx", project: "" } };
  return { ...rest, ...connection, intents, engineTimeoutSeconds: serviceSeconds };
}

/** A bot that has no name yet can be tried and analysed too. */
export const trialOf = (bot: Draft) => ({
  id: bot.id,
  language: bot.exchanged,
  document: { ...restored(bot), name: bot.name || t("newBot") },
});
