import exportIcon from "icons/download.svg";
import { useEffect } from "react";
import { api, request } from "../../../shared/api";
import { chooseTextFile, saveTextFile } from "../../../shared/editing";
import { MenuItem, toastError } from "../../../shared/ui";
import { normalizeTable, type TableDocument } from "./model";
import { t } from "./texts";
import { withReasons } from "./withReasons";

const maxFileBytes = 16 << 20;

/** Imported tables with mistakes, by ID. They cannot be saved, so they are handed to the editor to be corrected. */
export const unsavedImports = new Map<string, TableDocument>();

export function useUnsavedImport(id: string, adopt: (table: TableDocument) => void): void {
  useEffect(() => {
    const table = unsavedImports.get(id);
    unsavedImports.delete(id);
    if (table) adopt(table);
  }, [id, adopt]);
}

export interface TableFile {
  name: string;
  format: "csv" | "dmn";
  text: string;
}

export async function chooseTableFile(): Promise<TableFile | undefined> {
  const file = await chooseTextFile(".csv,.dmn,.xml", maxFileBytes);
  return (
    file && {
      name: file.name.replace(/\.\w+$/, ""),
      format: /\.(dmn|xml)$/i.test(file.name) ? "dmn" : "csv",
      text: file.text,
    }
  );
}

/** Returns `document` with the file's columns and rows, and saves nothing. */
export async function readTableFile(
  id: string,
  { format, text }: TableFile,
  document: TableDocument,
  decision?: string,
) {
  const result = await api
    .post("/decision-tables/{id}/import", {
      path: { id },
      body: { format, text, document, decision, dryRun: true },
    })
    .catch(withReasons);
  return { ...result, document: normalizeTable(result.document) };
}

/** Menu items that download a table's draft, after `save` has stored it. */
export function ExportItems({ id, save }: { id: string; save?: () => Promise<unknown> }) {
  const download = async (format: string) => {
    await save?.();
    const { data } = await request<Blob>("GET", "/decision-tables/{id}/export", {
      path: { id },
      query: { format, version: "draft" },
    });
    saveTextFile(`${id}.${format}`, data);
  };
  return (
    <>
      {["csv", "dmn"].map((format) => (
        <MenuItem key={format} icon={exportIcon} onSelect={() => download(format).catch(withReasons).catch(toastError)}>
          {t("exportAs", { format: format.toUpperCase() })}
        </MenuItem>
      ))}
    </>
  );
}
