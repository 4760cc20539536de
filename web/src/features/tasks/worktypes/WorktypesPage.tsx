import type { Worktype } from "../../../shared/api/generated";
import { KindPage, nameOf } from "../../../shared/editing";
import { Badge, type Column } from "../../../shared/ui";
import { type Draft, type References, worktypes } from "./documents";
import { describeDuration } from "./durations";
import { categories } from "./Statuses";
import { t } from "./texts";
import { WorktypeEditor } from "./WorktypeEditor";

const blank: Draft = { statuses: categories.map(([category, name]) => ({ name, category })) };

function columns({ queues, workbins }: References): Column<Worktype>[] {
  const queue = ({ defaults }: Worktype) => nameOf(queues, defaults?.queue);
  const workbin = ({ defaults }: Worktype) => nameOf(workbins, defaults?.workbin);
  return [
    { header: t("distribution"), cell: ({ distribution }) => <Badge>{t(distribution ?? "push")}</Badge> },
    { header: t("queue"), cell: queue, sortBy: queue, secondary: true },
    { header: t("workbin"), cell: workbin, sortBy: workbin, secondary: true },
    {
      header: t("sla"),
      cell: ({ slaSeconds }) => (slaSeconds ? describeDuration(slaSeconds, true) : "–"),
      sortBy: ({ slaSeconds }) => slaSeconds,
      numeric: true,
    },
  ];
}

export function WorktypesPage() {
  return (
    <KindPage
      kind={worktypes}
      needs={["queues", "workbins", "skills", "schedules"]}
      columns={columns}
      blank={blank}
      Editor={WorktypeEditor}
    />
  );
}
