import binIcon from "icons/inboxes.svg";
import { api, usePolled, useSession } from "../../../../shared/api";
import type { Workbin } from "../../../../shared/api/generated";
import { type Column, EmptyState, Table, WhenLoaded } from "../../../../shared/ui";
import { TakeButton } from "../actions/TakeButton";
import { useLoadedDirectory } from "../directory";
import { Polled, pollMs } from "../Polled";
import { supervises, takesWork } from "../rights";
import { t } from "../texts";
import { countColumn, type Group, nameColumn, urgencyColumns } from "./counts";

export function Bins() {
  return <WhenLoaded result={useLoadedDirectory()}>{({ workbin }) => <BinTable bins={workbin} />}</WhenLoaded>;
}

function BinTable({ bins }: { bins: readonly Workbin[] }) {
  const session = useSession();
  const summary = usePolled(
    (signal) => api.get("/workitems/summary", { query: { groupBy: "workbin" }, signal }),
    [],
    pollMs,
  );
  // An agent can read the names of all workbins, but gets counts only for those that they may use.
  const rows = bins.flatMap(({ id, name, owner }) => {
    const [kind, counts] = [owner?.kind ?? "general", summary.data?.groups.workbin?.find((each) => each.id === id)];
    const isShown = counts || supervises(session) || kind === "general" || owner?.id === session.user.id;
    return isShown ? [{ id, name, owner: t(`owner.${kind}`), filter: { workbin: id }, counts }] : [];
  });
  const take: Column<Group> = {
    header: t("actions"),
    numeric: true,
    cell: ({ id, name, counts }) =>
      !!counts?.takeable && (
        <TakeButton
          size="small"
          aria-label={t("takeNextFrom", { name })}
          target={{ workbin: id }}
          onRefused={summary.reload}
        />
      ),
  };
  const columns: Column<(typeof rows)[number]>[] = [
    nameColumn(t("workbin")),
    { header: t("owner"), secondary: true, cell: ({ owner }) => owner },
    countColumn(t("takeable"), ({ takeable }) => takeable, { routingState: "none" }),
    { ...countColumn(t("open"), ({ count }) => count), secondary: true },
    ...urgencyColumns,
    ...(takesWork(session) ? [take] : []),
  ];
  return (
    <Polled result={summary}>
      {() =>
        rows.length === 0 ? (
          <EmptyState icon={binIcon} title={t("noBins")} description={t("noBinsHint")} />
        ) : (
          <Table label={t("workbins")} columns={columns} rows={rows} scrolls />
        )
      }
    </Polled>
  );
}
