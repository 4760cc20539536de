export type CsvValue = string | number | boolean | null | undefined;

/** Writes RFC 4180 CSV with a byte order mark. An apostrophe precedes text that a spreadsheet would run as a formula. */
export function toCsv(rows: readonly (readonly CsvValue[])[]): string {
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(",")}\r\n`).join("")}`;
}

function cell(value: CsvValue): string {
  if (typeof value !== "string") return String(value ?? "");
  return `"${/^(\s*[=+\-@]|[\t\r])/.test(value) ? "'" : ""}${value.replaceAll('"', '""')}"`;
}
