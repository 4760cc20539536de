import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import { formatDayAs } from "../../../../shared/text";
import { Field, FormDialog, Input, rejectFields, Select, toast } from "../../../../shared/ui";
import { Options } from "../Options";
import { t } from "./texts";

/** A CSV file of volumes, and the planning group of its rows that name none. */
export interface DemandFile {
  file?: File;
  group?: string;
}

/** Returns the parts of the request that imports a file. */
export function importRequest(unit: string, { file, group }: DemandFile) {
  rejectFields({ "/file": !file && t("needsFile") });
  return { path: { id: unit }, query: { group }, body: file as File };
}

export async function importHistory(unit: string, source: DemandFile): Promise<void> {
  const { days, firstDay, lastDay } = await api.post("/business-units/{id}/history", importRequest(unit, source));
  const format = (date: string) => formatDayAs(date, { dateStyle: "medium" });
  toast(t("imported", { count: days, first: format(firstDay), last: format(lastDay) }));
}

interface FileFieldsProps {
  unit: string;
  label: string;
  optional?: boolean;
  error?: string;
  value: DemandFile;
  onChange: (value: DemandFile) => void;
}

export function FileFields({ unit, value, onChange, ...field }: FileFieldsProps) {
  const overview = useLoad(
    (signal) => api.get("/business-units/{id}/overview", { path: { id: unit }, signal }),
    [unit],
  );
  const groups = overview.data?.groups ?? [];
  return (
    <>
      <Field hint={t("fileHint")} {...field}>
        <Input
          type="file"
          accept=".csv,.txt"
          onChange={({ target }) => onChange({ ...value, file: target.files?.[0] })}
        />
      </Field>
      {value.file && groups.length > 1 && (
        <Field label={t("fileGroup")}>
          <Select
            value={value.group ?? ""}
            onChange={({ target }) => onChange({ ...value, group: target.value || undefined })}
          >
            <option value="">{t("inFile")}</option>
            <Options options={groups} />
          </Select>
        </Field>
      )}
    </>
  );
}

export function ImportHistoryDialog({ unit, onClose }: { unit: string; onClose: () => void }) {
  const [source, setSource] = useState<DemandFile>({});
  return (
    <FormDialog
      title={t("importHistory")}
      description={t("importHistoryAbout")}
      submitLabel={t("import")}
      onSubmit={() => importHistory(unit, source)}
      onClose={onClose}
    >
      {(errors) => (
        <FileFields unit={unit} label={t("file")} error={errors["/file"]} value={source} onChange={setSource} />
      )}
    </FormDialog>
  );
}
