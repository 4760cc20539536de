import { useEffect } from "react";
import { api, errorMessage, useAction, useLoad } from "../../../../shared/api";
import type { ReportExport } from "../../../../shared/api/generated";
import { Banner, Button, Dialog, toast } from "../../../../shared/ui";
import { ExportStatus } from "./ExportStatus";
import { cancelExport, download, isUnfinished } from "./files";
import { t } from "./texts";

const pollMilliseconds = 500;

/** Follows an export, also in a hidden tab, and downloads its file when it is ready. */
export function ProgressDialog({ started, onClose }: { started: ReportExport; onClose: () => void }) {
  const { id, name } = started;
  const {
    data: file = started,
    error,
    loading,
    reload,
  } = useLoad((signal) => api.get("/report-exports/{id}", { path: { id }, signal }), [id]);
  const cancel = useAction(() => cancelExport(file).then(onClose));
  const save = useAction(async () => {
    await download(file);
    onClose();
    toast(t("downloaded", { name: file.fileName ?? name }));
  });
  const isRunning = isUnfinished(file);
  useEffect(() => {
    if (loading || error || !isRunning) return;
    const timer = setTimeout(reload, pollMilliseconds);
    return () => clearTimeout(timer);
  }, [loading, error, isRunning, reload]);
  useEffect(() => {
    if (file.state === "ready") save.run();
  }, [file.state, save.run]);

  const leave = () => {
    onClose();
    if (isRunning) toast(t("continues"));
  };
  const footer = (
    <>
      {isRunning && (
        <Button busy={cancel.busy} onClick={() => cancel.run()}>
          {t("cancelExport")}
        </Button>
      )}
      <Button variant="primary" data-autofocus onClick={leave}>
        {t(isRunning ? "inBackground" : "close")}
      </Button>
    </>
  );
  const failure = error ?? cancel.error ?? save.error;
  return (
    <Dialog size="small" title={t("exporting", { name })} footer={footer} onClose={leave}>
      {failure !== undefined && <Banner tone="danger">{errorMessage(failure)}</Banner>}
      <div role="status">
        <ExportStatus file={file} />
      </div>
    </Dialog>
  );
}
