// Spreadsheets exchange cells as tab-separated text, with quotes around a cell that has a tab or a line break.

/** Text that a spreadsheet would run as a formula or strip of its leading zero, also after apostrophes. */
const needsApostrophe = /^'*(\s*[=+@]|\s*-(?![\d.]*$)|0\d)/;

export function formatCells(lines: readonly (readonly string[])[]): string {
  const format = (cell: string) => {
    const text = needsApostrophe.test(cell) ? `'${cell}` : cell;
    return /^"|[\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return lines.map((line) => `${line.map(format).join("\t")}\n`).join("");
}

export function parseCells(text: string): string[][] {
  const lines: string[][] = [];
  let line: string[] = [];
  const terminated = text.replace(/\r\n?/g, "\n").replace(/\n?$/, "\n");
  for (const [whole = "", quoted, separator] of terminated.matchAll(/(?:"([^"]*(?:""[^"]*)*)"|[^\t\n]*)([\t\n])/g)) {
    // Quotes that the format did not need are part of the cell, as in the condition "Smith, John".
    const cell = quoted && /["\t\n]/.test(quoted) ? quoted.replaceAll('""', '"') : whole.slice(0, -1);
    line.push(cell.startsWith("'") && needsApostrophe.test(cell) ? cell.slice(1) : cell);
    if (separator === "\t") continue;
    lines.push(line);
    line = [];
  }
  return lines;
}
