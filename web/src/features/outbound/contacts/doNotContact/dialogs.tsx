import { useState } from "react";
import { api, upload } from "../../../../shared/api";
import { Banner, Button, Dialog, Field, FormDialog, Input, rejectFields, TextArea, toast } from "../../../../shared/ui";
import { FileChoice } from "../files/FileChoice";
import { ImportReport } from "../files/ImportReport";
import { ImportStatus, useImport } from "../files/useImport";
import { t as shared } from "../texts";
import { IgnoredColumns } from "./IgnoredColumns";
import { t } from "./texts";

interface Props {
  /** The list's. */
  id: string;
  onClose: () => void;
}

export function AddEntriesDialog({ id, onClose }: Props) {
  const [text, setText] = useState("");
  const [lastDay, setLastDay] = useState("");
  const add = async () => {
    const addresses = text.split("\n").flatMap((line) => line.trim() || []);
    rejectFields({ "/addresses": addresses.length === 0 && t("addressesMissing") });
    const expiresAt = lastDay ? new Date(`${lastDay}T24:00`).toISOString() : undefined;
    await api.post("/do-not-contact-lists/{id}/entries", { path: { id }, body: { addresses, expiresAt } });
    toast(t("added", { count: addresses.length }));
  };
  return (
    <FormDialog title={t("addEntries")} submitLabel={shared("add")} onSubmit={add} onClose={onClose}>
      {(errors) => (
        <>
          <Field
            label={t("addresses")}
            hint={t("addressesHint")}
            error={Object.entries(errors).find(([at]) => at.startsWith("/addresses"))?.[1]}
          >
            <TextArea rows={5} value={text} onChange={({ target }) => setText(target.value)} />
          </Field>
          <Field label={t("lastDay")} hint={t("lastDayHint")} error={errors["/expiresAt"]} optional>
            <Input type="date" max="9998-12-31" value={lastDay} onChange={({ target }) => setLastDay(target.value)} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}

export function UploadDialog({ id, onClose }: Props) {
  const [file, setFile] = useState<File>();
  const run = useImport();
  const start = (body: File) =>
    run.start((options) => upload("/do-not-contact-lists/{id}/imports", { ...options, path: { id }, body }));
  const footer = run.result ? (
    <Button variant="primary" onClick={onClose}>
      {t("done")}
    </Button>
  ) : (
    <Button variant="primary" disabled={!file} busy={run.isRunning} onClick={() => file && start(file)}>
      {t("import")}
    </Button>
  );
  return (
    <Dialog title={shared("upload")} size="large" footer={footer} onClose={() => run.isRunning || onClose()}>
      <div className="stack">
        {!run.isRunning && !run.result && <FileChoice file={file} hint={t("fileHint")} onChoose={setFile} />}
        {file && <ImportStatus file={file} of={run} />}
        {!!run.result?.refused && <Banner tone="warning">{t("checkRefused")}</Banner>}
        <IgnoredColumns columns={run.result?.ignoredColumns ?? []} />
        {file && run.result && <ImportReport file={file} result={run.result} countsUpdates={false} />}
      </div>
    </Dialog>
  );
}
