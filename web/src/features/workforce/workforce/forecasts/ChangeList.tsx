import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useAction } from "../../../../shared/api";
import type { ForecastChange, ForecastDetail } from "../../../../shared/api/generated";
import { type Listed, nameOf } from "../../../../shared/editing";
import { formatNumber } from "../../../../shared/text";
import { Button, type Column, IconButton, Section, Table, toastError } from "../../../../shared/ui";
import { quarterMs } from "../quarters";
import { describePeriod } from "./periods";
import { t } from "./texts";

interface ChangeListProps {
  detail: ForecastDetail;
  groups: readonly Listed[];
  clock: readonly string[];
  onSave?: (changes: ForecastChange[]) => Promise<void>;
  onAdd: () => void;
}

function describe({ metric, operation, value }: ForecastChange): string {
  const sign = operation !== "set" && value > 0 ? "+" : "";
  return t(`change.${operation ?? "percent"}`, {
    metric: t(`metric.${metric ?? "offered"}`),
    value: sign + formatNumber(value),
  });
}

export function ChangeList({ detail: { forecast, startsAt }, groups, clock, onSave, onAdd }: ChangeListProps) {
  const remove = useAction(async (index: number) =>
    onSave?.(forecast.changes.filter((_, other) => other !== index)).catch(toastError),
  );
  const localTime = (time: string) => {
    const slot = Math.floor((Date.parse(time) - Date.parse(startsAt)) / quarterMs);
    return clock[Math.max(0, Math.min(clock.length - 1, slot))];
  };
  const rows = forecast.changes.map((change, index) => ({ ...change, index, id: String(index) }));
  const columns: Column<(typeof rows)[number]>[] = [
    { header: t("period"), cell: ({ from, to }) => describePeriod(localTime(from), localTime(to)) },
    { header: t("group"), cell: ({ group }) => nameOf(groups, group) },
    { header: t("change"), cell: describe },
    { header: t("note"), cell: ({ note }) => note ?? "–" },
  ];
  if (onSave) {
    columns.push({
      header: t("remove"),
      numeric: true,
      cell: ({ index }) => (
        <IconButton
          size="small"
          icon={removeIcon}
          label={t("removeChange", { number: index + 1 })}
          onClick={() => remove.run(index)}
        />
      ),
    });
  }
  return (
    <Section title={t("changes")} description={t(rows.length > 0 ? "changesAbout" : "noChanges")}>
      {rows.length > 0 && <Table label={t("changes")} columns={columns} rows={rows} scrolls />}
      {onSave && (
        <div>
          <Button size="small" icon={addIcon} onClick={onAdd}>
            {t("addChange")}
          </Button>
        </div>
      )}
    </Section>
  );
}
