import type { ReactNode } from "react";
import type { CampaignAttempt } from "../../../../shared/api/generated";
import { type Listed, nameOf } from "../../../../shared/editing";
import { Link } from "../../../../shared/router";
import { formatDuration, formatNumber, formatTimeAs } from "../../../../shared/text";
import { type Column, numberColumn } from "../../../../shared/ui";
import { campaignPath, modes } from "../documents";
import { Result } from "../status";
import { t } from "../texts";

export type Names = Partial<Record<"campaigns" | "contact-lists" | "agents" | "wrap-up-codes", Listed[]>>;

/** The values of an attempt's `mode`. */
export const sources = [...modes, "campaign", "api"] as const;

function twoLines(first: ReactNode, second: ReactNode) {
  return (
    <div className="campaigns-lines">
      {first || "–"}
      {second && <small className="muted">{second}</small>}
    </div>
  );
}

/** The server sets the order, so the column cannot be sorted. */
function figure(header: string, read: (row: CampaignAttempt) => number | null | undefined, format = formatNumber) {
  return { ...numberColumn(header, read, format), sortBy: undefined };
}

function describeSource({ mode, channel, tag }: CampaignAttempt): string {
  const dialing = modes.find((each) => each === mode);
  return [dialing ? t(`mode.${dialing}`) : t(`channel.${channel}`), tag].filter(Boolean).join(" · ");
}

/** Returns the columns for the channels that occur in `rows`. */
export function attemptColumns(
  rows: readonly CampaignAttempt[],
  names: Names,
  { namesCampaign, readsInteractions }: { namesCampaign: boolean; readsInteractions: boolean },
): Column<CampaignAttempt>[] {
  const hasCalls = rows.some(({ channel }) => channel === "voice");
  const hasMessages = rows.some(({ channel }) => channel !== "voice");
  const started = ({ startedAt, conversation }: CampaignAttempt) => {
    const time = formatTimeAs(startedAt, { timeStyle: "medium" });
    const link = conversation && readsInteractions && `/reports/interactions/${encodeURIComponent(conversation)}`;
    return twoLines(
      link ? (
        <Link to={link} title={t("openInteraction")}>
          {time}
        </Link>
      ) : (
        time
      ),
      formatTimeAs(startedAt, { dateStyle: "medium" }),
    );
  };
  const campaign = (row: CampaignAttempt) =>
    twoLines(
      row.campaign ? (
        <Link to={campaignPath(row.campaign)}>{nameOf(names.campaigns, row.campaign)}</Link>
      ) : (
        t("mode.api")
      ),
      describeSource(row),
    );
  const agent = ({ agent, wrapUpCode }: CampaignAttempt) =>
    twoLines(nameOf(names.agents, agent), wrapUpCode && nameOf(names["wrap-up-codes"], wrapUpCode));
  const columns: (Column<CampaignAttempt> | false)[] = [
    { header: t("started"), cell: started },
    namesCampaign && { header: t("campaign"), cell: campaign },
    {
      header: t("to"),
      cell: ({ address, contact }) =>
        twoLines(address ?? t("erased"), contact && t("contactNumber", { contact: String(contact) })),
    },
    { header: t("result"), cell: (row) => <Result result={row.result} detail={row.detail} /> },
    { header: t(hasMessages ? "from" : "callerId"), cell: ({ sender, senderName }) => twoLines(sender, senderName) },
    hasCalls && { header: t("agentAndCode"), cell: agent },
    hasCalls && figure(t("talk"), (row) => row.talkSeconds, formatDuration),
    hasCalls && figure(t("wrapUp"), (row) => row.wrapUpSeconds, formatDuration),
    hasCalls && {
      ...figure(
        t("toFlow"),
        (row) => row.secondsToFlow,
        (seconds) => t("seconds", { seconds }),
      ),
      hint: t("toFlowHint"),
    },
    hasMessages && figure(t("parts"), (row) => row.parts),
  ];
  return columns.flatMap((column) => column || []);
}
