import type { BotSession, ConversationSummaries, Segment, SegmentSummary } from "../../api/generated";

/** A bot's session or an agent's summary, with the time at which a transcript shows it. */
export type PlacedSummary = { key: string; time: number } & ({ session: BotSession } | { summary: SegmentSummary });

/**
 * Places an agent's summary at the end of their part, and a session that was handed over just before the next agent
 * joins. That agent then sees it without scrolling, however much the customer wrote while waiting.
 */
export function placeSummaries(
  { botSessions, summaries }: ConversationSummaries,
  segments: readonly Segment[] = [],
): PlacedSummary[] {
  const joins = segments.flatMap(({ connectedAt }) => (connectedAt ? [Date.parse(connectedAt)] : []));
  const ofBots = botSessions.map((session, index) => {
    const start = Date.parse(session.startedAt);
    const isHandedOver = (session.ending ?? "handedOver") === "handedOver";
    const join = isHandedOver ? joins.find((time) => time > start) : undefined;
    return { key: `bot${index}`, time: join ? join - 1 : start, session };
  });
  const ofAgents = summaries
    .filter(({ text, reason, resolution }) => text || reason || resolution)
    .map((summary) => {
      const end = segments.find(({ id }) => id === summary.segment)?.endedAt;
      return { key: `summary${summary.segment}`, time: Date.parse(end ?? summary.createdAt), summary };
    });
  return [...ofBots, ...ofAgents];
}

/** Returns the reason and the resolution, each unless the summary's text quotes it. */
export function furtherParts({ text, ...parts }: Pick<SegmentSummary, "text" | "reason" | "resolution">) {
  return (["reason", "resolution"] as const)
    .map((name) => ({ name, value: parts[name].trim() }))
    .filter(({ value }) => !text.includes(value));
}
