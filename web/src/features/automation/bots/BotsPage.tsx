import type { Bot } from "../../../shared/api/generated";
import { KindPage, nameOf } from "../../../shared/editing";
import { type Column, numberColumn } from "../../../shared/ui";
import { BotEditor } from "./BotEditor";
import { bots, type References, starter } from "./documents";
import { t } from "./texts";

function columns(references: References): Column<Bot>[] {
  const bases = ({ knowledgeBases }: Bot) => knowledgeBases?.map((id) => nameOf(references["knowledge-bases"], id));
  return [
    { header: t("recognition"), cell: (bot) => t(`recognition.${bot.recognition ?? "examples"}`), secondary: true },
    { header: t("knowledge"), cell: (bot) => bases(bot)?.join(", ") || "–", secondary: true },
    numberColumn(t("intents"), ({ intents }) => intents?.length ?? 0),
  ];
}

export function BotsPage() {
  return (
    <KindPage
      kind={bots}
      needs={["knowledge-bases", "model-providers", "wrap-up-codes"]}
      columns={columns}
      blank={starter}
      Editor={BotEditor}
    />
  );
}
