import logIcon from "icons/inbox.svg";
import { useRef } from "react";
import { api, readPages, useList, usePolled } from "../../../shared/api";
import type { CapturedTask, Routes } from "../../../shared/api/generated";
import { usePath, useQueryParameter, useSearch } from "../../../shared/router";
import { formatDateTime } from "../../../shared/text";
import { Badge, Button, type Column, Dialog, EmptyState, LinkButton, Table, WhenLoaded } from "../../../shared/ui";
import { CaptureValues } from "../../../shared/workitem";
import { HeldActions } from "./HeldActions";
import { mistakeText, Outcome, tones } from "./Outcome";
import { t } from "./texts";

type Query = NonNullable<Routes["get"]["/captured-tasks"]["request"]["query"]>;
type PointName = (task: CapturedTask) => string;

const nameOf = ({ id, name }: CapturedTask) => name ?? t("unnamed", { id });
const badgeOf = ({ state }: CapturedTask) => <Badge tone={tones[state]}>{t(state)}</Badge>;

function problemOf({ errors, steps }: CapturedTask): string {
  return [...steps.flatMap(({ id, error }) => (error ? `${id}: ${error}` : [])), ...errors.map(mistakeText)].join(
    " · ",
  );
}

const common: Column<CapturedTask>[] = [
  { header: t("name"), cell: nameOf },
  { header: t("result"), cell: badgeOf },
  { header: t("problem"), cell: (task) => <p className="capture-problem">{problemOf(task)}</p>, secondary: true },
  { header: t("externalTag"), cell: (task) => task.externalTag, secondary: true },
];
const ofImport: Column<CapturedTask>[] = [...common, { header: t("line"), cell: ({ line }) => line, numeric: true }];
const ofLog = (pointName: PointName): Column<CapturedTask>[] => [
  ...common,
  { header: t("point"), cell: pointName, secondary: true },
  { header: t("received"), cell: (task) => formatDateTime(task.receivedAt), secondary: true },
];

/** A live list of captured tasks. The query parameter `task` opens one. */
export function TaskTable({ query }: { query: Query }) {
  const [opened, setOpened] = useQueryParameter("task");
  const [path, search] = [usePath(), useSearch()];
  const pageCount = useRef(1);
  const tasks = usePolled(
    (signal) =>
      readPages((cursor) => api.get("/captured-tasks", { query: { ...query, cursor }, signal }), pageCount.current),
    [query],
  );
  const points = useList("/capture-points").data;
  const pointName: PointName = ({ capturePoint }) =>
    points?.find(({ id }) => id === capturePoint)?.name ?? capturePoint;
  const link = ({ id }: CapturedTask) => {
    const parameters = new URLSearchParams(search);
    parameters.set("task", id);
    return `${path}?${parameters}`;
  };
  const showMore = () => {
    pageCount.current += 1;
    tasks.reload();
  };
  return (
    <div>
      <WhenLoaded result={tasks}>
        {({ items }) =>
          items.length > 0 ? (
            <Table
              label={t("capturedTasks")}
              columns={query.import ? ofImport : ofLog(pointName)}
              rows={items}
              link={link}
              scrolls
            />
          ) : (
            <EmptyState icon={logIcon} title={t("noTasks")} description={t("noTasksHint")} />
          )
        }
      </WhenLoaded>
      {tasks.data?.nextCursor && (
        <div className="capture-toolbar">
          <Button onClick={showMore}>{t("showMore")}</Button>
        </div>
      )}
      {opened && <TaskDialog id={opened} pointName={pointName} onClose={() => setOpened("")} />}
    </div>
  );
}

function TaskDialog({ id, pointName, onClose }: { id: string; pointName: PointName; onClose: () => void }) {
  const loaded = usePolled((signal) => api.get("/captured-tasks/{id}", { path: { id }, signal }), [id]);
  const { data } = loaded;
  const footer =
    data?.state === "held" ? (
      <HeldActions point={data.capturePoint} task={id} onDone={loaded.reload} />
    ) : (
      data?.item && <LinkButton to={`/tasks/items/${data.item}`}>{t("openItem")}</LinkButton>
    );
  return (
    <Dialog title={data ? nameOf(data) : t("unnamed", { id })} footer={footer} onClose={onClose} closeOnOutsideClick>
      <WhenLoaded result={loaded}>
        {(task) => (
          <div className="stack">
            <p className="muted capture-wrap">
              {badgeOf(task)} {[task.externalTag, pointName(task), formatDateTime(task.receivedAt)].join(" · ")}
            </p>
            <Outcome {...task} />
            {task.input.length > 0 && <h3 className="capture-heading">{t("asReceived")}</h3>}
            <CaptureValues values={task.input} verbatim />
          </div>
        )}
      </WhenLoaded>
    </Dialog>
  );
}
