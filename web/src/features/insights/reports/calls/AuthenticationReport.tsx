import icon from "icons/shield-lock.svg";
import { api } from "../../../../shared/api";
import type { AssignedNumber, AuthenticationStatistics } from "../../../../shared/api/generated";
import { formatPercent } from "../../../../shared/text";
import {
  type Column,
  EmptyState,
  FigureTile,
  FigureTiles,
  numberColumn,
  percentColumn,
  percentOf,
  Ranking,
  Section,
  Table,
} from "../../../../shared/ui";
import { describeFailure } from "./labels";
import { PeriodReport, sumOf } from "./PeriodReport";
import { t } from "./texts";

const rates = ["identified", "byNumber", "verified", "contained"] as const;

export function AuthenticationReport() {
  return (
    <PeriodReport<AuthenticationStatistics, AssignedNumber>
      title={t("authentication")}
      read={(query, signal) => api.get("/authentication-statistics", { query, signal })}
      kind="phone-numbers"
      empty={<EmptyState icon={icon} title={t("noAuthentications")} description={t("noAuthenticationsHint")} />}
    >
      {(rows, numbers) => <Statistics rows={rows} numbers={numbers} />}
    </PeriodReport>
  );
}

function Statistics({ rows, numbers }: { rows: AuthenticationStatistics[]; numbers: AssignedNumber[] }) {
  const calls = sumOf(rows, (row) => row.calls);
  const reasons = [...new Set(rows.flatMap(({ failures }) => Object.keys(failures)))];
  const columns: Column<AuthenticationStatistics>[] = [
    {
      header: t("number"),
      cell: ({ number }) => (
        <>
          {number} <span className="muted">{numbers.find((each) => each.number === number)?.name}</span>
        </>
      ),
    },
    numberColumn(t("calls"), (row) => row.calls),
    ...rates.map((rate) => ({
      ...percentColumn<AuthenticationStatistics>(t(rate), (row) => percentOf(row[rate], row.calls)),
      hint: t(`${rate}Hint`),
    })),
    numberColumn(t("attempts"), (row) => row.averageAttempts),
  ];
  return (
    <>
      <FigureTiles>
        <FigureTile label={t("calls")} hint={t("callsHint")} value={calls} />
        {rates
          .filter((rate) => rate !== "byNumber")
          .map((rate) => {
            const count = sumOf(rows, (row) => row[rate]);
            return (
              <FigureTile
                key={rate}
                label={t(rate)}
                hint={t(`${rate}Hint`)}
                value={percentOf(count, calls)}
                format={formatPercent}
                note={t("callCount", { count })}
              />
            );
          })}
        <FigureTile
          label={t("attempts")}
          hint={t("attemptsHint")}
          value={sumOf(rows, (row) => row.averageAttempts * row.calls) / calls}
        />
      </FigureTiles>
      <Section title={t("numbers")}>
        <Table scrolls label={t("numbers")} columns={columns} rows={rows.map((row) => ({ ...row, id: row.number }))} />
      </Section>
      <Section title={t("failures")}>
        <Ranking
          label={t("failures")}
          empty={t("noFailures")}
          rows={reasons.map((id) => ({
            id,
            label: describeFailure(id),
            count: sumOf(rows, ({ failures }) => failures[id] ?? 0),
          }))}
        />
      </Section>
    </>
  );
}
