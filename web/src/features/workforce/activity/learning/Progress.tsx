import icon from "icons/mortarboard.svg";
import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import type { LearningAssignment } from "../../../../shared/api/generated";
import { FormContext, type Listed, ReferencesField, TextField, withValue } from "../../../../shared/editing";
import { formatDay, formatNumber, formatPercent } from "../../../../shared/text";
import {
  Badge,
  Banner,
  Button,
  type Column,
  ConfirmDialog,
  EmptyState,
  FigureTile,
  FigureTiles,
  FormDialog,
  IconButton,
  PolledPages,
  rejectFields,
  Table,
  toast,
} from "../../../../shared/ui";
import { refreshMs } from "../parts";
import { isOverdue } from "./OwnAssignments";
import { t } from "./texts";

type Row = Omit<LearningAssignment, "id"> & { id: string };

interface Props {
  module: string;
  agents: Listed[] | undefined;
}

/** A module's assignments and their completion. */
export function Progress({ module, agents, isPublished }: Props & { isPublished: boolean }) {
  const [changes, setChanges] = useState(0);
  const [isAssigning, setAssigning] = useState(false);
  const [withdrawn, setWithdrawn] = useState<Row>();
  const progress = usePolled((signal) => api.get("/learning-progress", { signal }), [changes], refreshMs, {
    keepPrevious: true,
  });
  const totals = progress.data?.items.find((each) => each.module === module);
  const reload = () => setChanges((count) => count + 1);
  const columns: Column<Row>[] = [
    { header: t("agent"), cell: (row) => row.agentName },
    { header: t("state"), cell: (row) => <State {...row} /> },
    { header: t("due"), cell: ({ due }) => (due ? formatDay(due) : "–"), secondary: true },
    { header: t("assignedBy"), cell: (row) => row.assignedBy ?? t("rule"), secondary: true },
    { header: t("attempts"), cell: (row) => formatNumber(row.attempts), numeric: true, secondary: true },
    {
      header: t("score"),
      cell: ({ score }) => (typeof score === "number" ? formatPercent(score) : "–"),
      secondary: true,
      numeric: true,
    },
    {
      header: t("actions"),
      headerCell: <span className="visually-hidden">{t("actions")}</span>,
      numeric: true,
      cell: (row) =>
        !row.completedAt && (
          <IconButton
            icon={removeIcon}
            size="small"
            label={t("withdrawFrom", { name: row.agentName })}
            onClick={() => setWithdrawn(row)}
          />
        ),
    },
  ];
  return (
    <div className="activity-page stack">
      {totals && (
        <FigureTiles>
          <FigureTile label={t("completion")} value={totals.completionPercent} format={formatPercent} />
          <FigureTile label={t("assigned")} value={totals.assigned} />
          <FigureTile label={t("completed")} value={totals.completed} />
          <FigureTile label={t("overdue")} value={totals.overdue} />
        </FigureTiles>
      )}
      {isPublished ? (
        <div className="activity-buttons">
          <Button variant="primary" icon={addIcon} onClick={() => setAssigning(true)}>
            {t("assign")}
          </Button>
        </div>
      ) : (
        <Banner>{t("publishFirst")}</Banner>
      )}
      <PolledPages<LearningAssignment>
        key={changes}
        path="/learning-assignments"
        filters={{ module }}
        empty={<EmptyState icon={icon} title={t("noAssignments")} description={t("noAssignmentsHint")} />}
      >
        {(items) => (
          <Table
            label={t("assignments")}
            columns={columns}
            rows={items.map((each) => ({ ...each, id: String(each.id) }))}
          />
        )}
      </PolledPages>
      {isAssigning && (
        <AssignDialog module={module} agents={agents} onAssigned={reload} onClose={() => setAssigning(false)} />
      )}
      {withdrawn && (
        <ConfirmDialog
          title={t("withdrawFrom", { name: withdrawn.agentName })}
          description={t("withdrawHint")}
          confirmLabel={t("withdraw")}
          danger
          onConfirm={() => api.delete("/learning-assignments/{id}", { path: { id: withdrawn.id } }).finally(reload)}
          onClose={() => setWithdrawn(undefined)}
        />
      )}
    </div>
  );
}

function State(row: Row) {
  if (row.completedAt) return <Badge tone="success">{t("completed")}</Badge>;
  return isOverdue(row) ? <Badge tone="danger">{t("overdue")}</Badge> : <Badge>{t("open")}</Badge>;
}

function AssignDialog({ module, agents, onAssigned, onClose }: Props & { onAssigned(): void; onClose(): void }) {
  const [body, setBody] = useState({ module, agents: [] as string[] });
  const set = (pointer: string, value: unknown) => setBody(withValue(body, pointer, value) as typeof body);
  const assign = async () => {
    rejectFields({ "/agents": body.agents.length === 0 && t("chooseAgents") });
    toast(t("assignedTo", { count: (await api.post("/learning-assignments", { body })).items.length }));
    onAssigned();
  };
  return (
    <FormDialog
      title={t("assignTitle")}
      description={t("assignHint")}
      submitLabel={t("assign")}
      onSubmit={assign}
      onClose={onClose}
    >
      {(errors) => (
        <FormContext.Provider value={{ document: body, errors, readOnly: false, set }}>
          <ReferencesField at="/agents" label={t("agents")} among={agents} />
          <TextField at="/due" type="date" label={t("due")} hint={t("dueHint")} optional />
        </FormContext.Provider>
      )}
    </FormDialog>
  );
}
