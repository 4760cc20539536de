import type { ReportQuery } from "../../../../shared/api/generated";

/** The bounds of the quality search that give the interactions behind a figure of "Topics and sentiment". */
const bounds: Record<string, Record<string, string>> = {
  analysed: {},
  withSentiment: { minimumSentiment: "-100" },
  negative: { maximumSentiment: "-1" },
  positive: { minimumSentiment: "1" },
  declining: { maximumTrend: "-1" },
  improving: { minimumTrend: "1" },
};
const searchable = ["topic", "agent", "queue", "flow", "mediaType"];

/** Returns the address of the search for a figure, unless the search lacks one of its filters. */
export function qualitySearchPath(
  query: ReportQuery,
  { from, to }: { from: string; to: string },
  metric: string,
  key: Record<string, string> = {},
): string | undefined {
  if (query.view !== "analytics" || !bounds[metric]) return undefined;
  const search = new URLSearchParams({ period: `${from}..${to}`, ...bounds[metric] });
  const ofRow = Object.fromEntries(Object.entries(key).map(([name, value]) => [name, [value]]));
  for (const [name, values] of Object.entries({ ...query.filters, ...ofRow })) {
    if (values.some((value) => !value || !searchable.includes(name))) return undefined;
    for (const value of values) search.append(name, value);
  }
  return `/quality?${search}`;
}
