import { api, errorMessage, hasStatus, useLoad } from "../../api";
import { Banner } from "../../ui";
import { CaptureSteps } from "./CaptureSteps";
import { t } from "./texts";

/** Shows how a capture point classified an item. It starts open, with a warning, if a step failed. */
export function CaptureTrail({ item }: { item: string }) {
  const { data, error } = useLoad(
    (signal) => api.get("/workitems/{id}/capture", { path: { id: item }, signal }),
    [item],
  );
  if (error && !hasStatus(error, 404)) return <Banner tone="warning">{errorMessage(error)}</Banner>;
  const task = data?.items[0];
  if (!task?.steps.length) return null;
  const isDegraded = task.steps.some(({ outcome }) => outcome === "failed");
  return (
    <div className="stack">
      {isDegraded && <Banner tone="warning">{t("degraded")}</Banner>}
      <details className="capture-trail" open={isDegraded}>
        <summary>{t("capturedBy", { point: task.capturePoint })}</summary>
        <CaptureSteps steps={task.steps} />
      </details>
    </div>
  );
}
