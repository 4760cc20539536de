import { type ResponseOf, serverNow } from "../../../../shared/api";
import { Link } from "../../../../shared/router";
import { formatDateTime, formatNumber, formatRelative } from "../../../../shared/text";
import type { Column, Tone } from "../../../../shared/ui";
import { riskLabel } from "../../../../shared/workitem";
import { itemPath, type ListParameters, listPath } from "../paths";
import { t } from "../texts";

export type Summary = ResponseOf<"get", "/workitems/summary">;
type Counts = NonNullable<Summary["groups"]["workbin"]>[number];

/** A worktype, workbin or other group, with the filter that lists its items. An empty group has no counts. */
export interface Group {
  id: string;
  name: string;
  filter: ListParameters;
  counts?: Counts;
}

export function nameColumn(header: string): Column<Group> {
  return {
    id: "name",
    header,
    sortBy: ({ name }) => name,
    cell: ({ name, filter }) => (
      <Link className="tasks-group" to={listPath(filter)}>
        {name}
      </Link>
    ),
  };
}

/** A column of counts, each linked to the list of its items. */
export function countColumn(
  header: string,
  read: (counts: Counts) => number,
  filter: ListParameters = {},
  tone?: Tone,
): Column<Group> {
  const count = ({ counts }: Group) => (counts ? read(counts) : 0);
  const cell = (group: Group) =>
    count(group) === 0 ? (
      <span className="muted">{formatNumber(0)}</span>
    ) : (
      <Link className="tasks-count" data-tone={tone} to={listPath({ ...group.filter, ...filter })}>
        {formatNumber(count(group))}
      </Link>
    );
  return { header, numeric: true, secondary: !!tone, sortBy: count, cell };
}

export const urgencyColumns: Column<Group>[] = [
  ...(["atRisk", "breached", "overdue"] as const).map((slaRisk) =>
    countColumn(
      riskLabel(slaRisk),
      (counts) => counts.slaRisk[slaRisk],
      { slaRisk },
      slaRisk === "atRisk" ? "warning" : "danger",
    ),
  ),
  {
    header: t("oldest"),
    numeric: true,
    secondary: true,
    sortBy: ({ counts }) => counts?.oldest && -Date.parse(counts.oldest.createdAt),
    cell: ({ counts }) =>
      counts?.oldest && (
        <Link className="tasks-count" to={itemPath(counts.oldest.id)} title={formatDateTime(counts.oldest.createdAt)}>
          {formatRelative(counts.oldest.createdAt, serverNow())}
        </Link>
      ),
  },
];
