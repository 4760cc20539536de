import type { InteractionEvent, InteractionSegment } from "../../../../shared/api/generated";
import { formatDuration, formatTimeAs, labelOf } from "../../../../shared/text";
import { type Column, Table } from "../../../../shared/ui";
import { formatMetric } from "../model/columns";
import { t } from "./texts";

export const clockTime = (time: string, timeZone: string) => formatTimeAs(time, { timeStyle: "medium", timeZone });

const phases = ["waitSeconds", "alertSeconds", "talkSeconds", "holdSeconds", "afterContactWorkSeconds"] as const;

/** Each stay in a queue and each agent's part, with the time of its phases. */
export function Segments({ segments, timeZone }: { segments: InteractionSegment[]; timeZone: string }) {
  const columns: Column<InteractionSegment>[] = [
    { header: t("started"), cell: ({ startedAt }) => clockTime(startedAt, timeZone) },
    { header: t("queue"), cell: ({ queueName }) => queueName },
    { header: t("agent"), cell: ({ agentName, role }) => `${agentName ?? "–"}${role === "owner" ? "" : ` (${role})`}` },
    { header: t("outcome"), cell: ({ outcome }) => (outcome ? labelOf(outcome) : "–") },
    ...phases.map((phase) => ({
      header: t(phase),
      numeric: true,
      cell: (segment: InteractionSegment) => formatMetric({ type: "seconds" }, segment[phase]),
    })),
    { header: t("wrapUpCode"), cell: ({ wrapUpCode }) => wrapUpCode ?? "–" },
  ];
  return (
    <div className="reports-card">
      <div className="reports-controls">
        <h2>{t("segments")}</h2>
      </div>
      <Table
        scrolls
        label={t("segments")}
        columns={columns}
        rows={segments.map((segment, index) => ({ ...segment, id: String(index) }))}
      />
    </div>
  );
}

export function Timeline({ events, timeZone }: { events: InteractionEvent[]; timeZone: string }) {
  const start = Date.parse(events[0]?.time ?? "");
  const dateOf = (time?: string) => time && formatTimeAs(time, { dateStyle: "medium", timeZone });
  const entries = events.map((event, index) => ({
    ...event,
    index,
    startsDay: index > 0 && dateOf(event.time) !== dateOf(events[index - 1]?.time),
  }));
  return (
    <ol className="reports-timeline" aria-label={t("timeline")}>
      {entries.map(({ index, time, text, startsDay }) => (
        <li key={index}>
          <time className="muted" dateTime={time}>
            {startsDay && `${dateOf(time)} `}
            {clockTime(time, timeZone)}
          </time>
          <p>{text}</p>
          <span className="muted">+{formatDuration((Date.parse(time) - start) / 1000)}</span>
        </li>
      ))}
    </ol>
  );
}
