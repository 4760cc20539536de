import columnsIcon from "icons/layout-three-columns.svg";
import type { ReportColumn, ReportQuery } from "../../../../shared/api/generated";
import { MultiSelect, Select } from "../../../../shared/ui";
import { useReports } from "../context";
import { intervals } from "../model/intervals";
import { t } from "../texts";
import type { QueryProps } from "./Filters";

export const columnOptions = (columns: readonly ReportColumn[]) =>
  columns.map(({ id, title, description }) => ({ id, label: title, hint: description ?? undefined }));

/** The grouping, interval and columns of the table. */
export function Arrangement({ view, query, onChange }: QueryProps) {
  const { views } = useReports();
  const shown = (query.drillDown && views.find(({ id }) => id === view.list)) || view;
  const change = (next: ReportQuery) => {
    const sortable = [
      next.interval && "interval",
      ...(next.groupBy ?? shown.defaultGroupBy),
      ...(next.columns ?? shown.defaultColumns),
    ];
    onChange(sortable.includes(next.sort?.replace(/^-/, "")) ? next : { ...next, sort: undefined });
  };
  return (
    <>
      {!shown.isList && <Grouping view={view} query={query} onChange={change} />}
      <MultiSelect
        plain
        label={t("columns")}
        icon={columnsIcon}
        clearLabel={t("defaultColumns")}
        options={columnOptions(shown.columns)}
        selected={query.columns ?? shown.defaultColumns}
        onChange={(columns) => change({ ...query, columns: columns.length > 0 ? columns : undefined })}
      />
    </>
  );
}

export function Grouping({ view, query, onChange }: QueryProps) {
  return (
    <>
      <MultiSelect
        label={t("groupBy")}
        options={view.dimensions.map(({ id, title }) => ({ id, label: title }))}
        selected={query.groupBy ?? view.defaultGroupBy}
        onChange={(groupBy) => onChange({ ...query, groupBy })}
      />
      <Select
        aria-label={t("interval")}
        value={query.interval ?? ""}
        onChange={({ target }) => onChange({ ...query, interval: intervals.find((id) => id === target.value) })}
      >
        <option value="">{t("wholePeriod")}</option>
        {intervals.map((id) => (
          <option key={id} value={id}>
            {t(`interval.${id}`)}
          </option>
        ))}
      </Select>
    </>
  );
}
