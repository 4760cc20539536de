import refreshIcon from "icons/arrow-repeat.svg";
import reportIcon from "icons/graph-up.svg";
import { api, useLoad } from "../../../shared/api";
import type { KnowledgeReport } from "../../../shared/api/generated";
import { Link } from "../../../shared/router";
import { formatPercent } from "../../../shared/text";
import {
  type Column,
  EmptyState,
  FigureTile,
  FigureTiles,
  IconButton,
  numberColumn,
  PeriodPicker,
  percentColumn,
  Ranking,
  type RankingRow,
  Report,
  ReportColumns,
  Section,
  Table,
  usePeriod,
  WhenLoaded,
} from "../../../shared/ui";
import { articlePath, type TabProps } from "./documents";
import { t } from "./texts";
import { WriteButton } from "./WriteButton";

const columns: Column<KnowledgeReport["applications"][number] & { id: string }>[] = [
  { header: t("application"), cell: ({ application }) => t(`application.${application}`) },
  numberColumn(t("queries"), ({ counts }) => counts.queries),
  percentColumn(t("answered"), ({ counts }) => counts.answeredPercent),
  percentColumn(t("unanswered"), ({ counts }) => counts.unansweredPercent),
];

export function QueryReport(props: TabProps) {
  const { period, setPeriod, range } = usePeriod();
  const result = useLoad(
    (signal) => api.get("/knowledge-bases/{id}/report", { path: { id: props.base }, query: range, signal }),
    [range],
  );
  const filters = (
    <>
      <PeriodPicker value={period} onChange={setPeriod} />
      <IconButton icon={refreshIcon} label={t("refresh")} busy={result.loading} onClick={result.reload} />
    </>
  );
  return (
    <Report filters={filters}>
      <WhenLoaded result={result}>
        {(report) =>
          report.totals.queries > 0 ? (
            <Results {...props} report={report} />
          ) : (
            <EmptyState icon={reportIcon} title={t("noQueries")} description={t("noQueriesHint")} />
          )
        }
      </WhenLoaded>
    </Report>
  );
}

function Results({ base, readOnly, report }: TabProps & { report: KnowledgeReport }) {
  const { queries, answered, answeredPercent = null, unansweredPercent = null } = report.totals;
  const share = (label: string, value: number | null, count: number) => (
    <FigureTile label={label} value={value} format={formatPercent} note={t("queryCount", { count })} />
  );
  const top = (title: string, rows: RankingRow[]) => (
    <Section title={title}>
      <Ranking label={title} rows={rows} empty={t("noneInPeriod")} />
    </Section>
  );
  const unanswered = report.topUnanswered.map(({ text, count }) => ({
    id: text,
    label: text,
    count,
    action: !readOnly && <WriteButton base={base} query={text} />,
  }));
  const articles = report.topArticles.map(({ article, title, count }) => ({
    id: article,
    label: title ? <Link to={articlePath(base, article)}>{title}</Link> : t("deletedArticle", { id: article }),
    count,
  }));
  const asked = report.topAnswered.map(({ text, count }) => ({ id: text, label: text, count }));
  const applications = report.applications.map((row) => ({ ...row, id: row.application }));
  return (
    <>
      <FigureTiles>
        <FigureTile label={t("queries")} value={queries} />
        {share(t("answered"), answeredPercent, answered)}
        {share(t("unanswered"), unansweredPercent, queries - answered)}
      </FigureTiles>
      <ReportColumns>
        {top(t("topUnanswered"), unanswered)}
        {top(t("topAnswered"), asked)}
      </ReportColumns>
      <ReportColumns>
        {top(t("topArticles"), articles)}
        <Section title={t("byApplication")}>
          <Table label={t("byApplication")} columns={columns} rows={applications} scrolls />
        </Section>
      </ReportColumns>
    </>
  );
}
