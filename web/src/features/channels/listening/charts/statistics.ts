import { serverNow } from "../../../../shared/api";
import type { ListeningCounts, ListeningSummary } from "../../../../shared/api/generated";
import { channelOf } from "../../../../shared/channels";
import { formatTimeAs } from "../../../../shared/text";
import { chartColorCount } from "../../../../shared/ui";
import { platforms, type View } from "../view";

/** A summary with the settings for which it was loaded. */
export type Summary = ListeningSummary & Pick<View, "interval" | "timeZone">;
type Group = Pick<ListeningCounts, "interval" | "topic" | "platform" | "contentType">;

/** Each colour is used once solid and once dashed. */
const mostTopics = 2 * chartColorCount;
const nothing: ListeningCounts = { mentions: 0, users: 0, routed: 0, positive: 0, negative: 0, neutral: 0, unknown: 0 };
const keyOf = ({ interval, topic, platform, contentType }: Group) => [interval, topic, platform, contentType].join();
const paint = (position: number) => ({ color: position, dashed: position >= chartColorCount });

/** Returns the counts of any group, and the topics, platforms and intervals that the charts show. */
export function statisticsOf(summary: Summary) {
  const groups = new Map(summary.groups.map((group) => [keyOf(group), group]));
  const counts = (group: Group) => groups.get(keyOf(group)) ?? nothing;
  const mentions = ({ id }: { id: string }) => counts({ topic: id }).mentions;
  const mentioned = summary.topics.filter(mentions);
  const largest = [...mentioned].sort((a, b) => mentions(b) - mentions(a)).slice(0, mostTopics);
  return {
    counts,
    hasMoreTopics: mentioned.length > mostTopics,
    topics: mentioned
      .filter((topic) => largest.includes(topic))
      .map(({ id, name }, position) => ({ id, label: name, ...paint(position) })),
    platforms: platforms
      .filter((platform) => counts({ platform }).mentions)
      .map((id, position) => ({ id, label: channelOf(id).label, ...paint(position) })),
    intervals: intervalsOf(summary),
  };
}

function intervalsOf({ intervals, to, interval, timeZone }: Summary) {
  const date =
    interval === "month"
      ? ({ month: "short", year: "numeric" } as const)
      : ({ month: "short", day: "numeric" } as const);
  const hour = interval === "hour" ? "numeric" : undefined;
  const isOneDay = hour && intervals.length <= 25;
  return intervals.map((start, index) => ({
    label: formatTimeAs(start, { ...date, year: "numeric", hour, timeZone }),
    tick: formatTimeAs(start, { ...(isOneDay ? { hour } : date), timeZone }),
    period: `${start}..${intervals[index + 1] ?? to}`,
    hasBegun: Date.parse(start) <= serverNow(),
  }));
}

export interface ChartContext {
  statistics: ReturnType<typeof statisticsOf>;
  view: View;
}
