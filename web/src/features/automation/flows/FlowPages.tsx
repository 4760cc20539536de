import type { ComponentType } from "react";
import { api, hasStatus, useLoad } from "../../../shared/api";
import { matchPath, usePath } from "../../../shared/router";
import { NotFoundPage } from "../../../shared/shell";
import { WhenLoaded } from "../../../shared/ui";
import { FlowEditor } from "./editor/FlowEditor";
import { FlowList } from "./list/FlowList";
import { flowsPath, reportsPath } from "./paths";
import { FlowReport } from "./report/FlowReport";
import { ReportList } from "./report/ReportList";
import { loadCatalogue, type OpenFlow } from "./server";

export function FlowsPage() {
  const id = matchPath(`${flowsPath}/{id}`, usePath())?.id;
  return id ? <FlowLoader key={id} id={id} View={FlowEditor} /> : <FlowList />;
}

export function FlowReportsPage() {
  const id = matchPath(`${reportsPath}/{id}`, usePath())?.id;
  return id ? <FlowLoader key={id} id={id} View={FlowReport} /> : <ReportList />;
}

function FlowLoader({ id, View }: { id: string; View: ComponentType<OpenFlow> }) {
  const result = useLoad(
    (signal) => Promise.all([api.get("/flows/{id}", { path: { id }, signal }), loadCatalogue(signal)]),
    [id],
  );
  if (hasStatus(result.error, 404)) return <NotFoundPage />;
  return (
    <WhenLoaded result={result}>{([stored, catalogue]) => <View stored={stored} catalogue={catalogue} />}</WhenLoaded>
  );
}
