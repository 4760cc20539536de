import { ApiError } from "../api";
import { t } from "./texts";

/** Opens the browser's file chooser. Resolves to undefined if the user cancels. */
export async function chooseFile(accept: string): Promise<File | undefined> {
  const input = Object.assign(document.createElement("input"), { type: "file", accept });
  await new Promise((resolve) => {
    for (const type of ["change", "cancel"]) input.addEventListener(type, resolve);
    input.click();
  });
  return input.files?.[0];
}

/** Like `chooseFile`, and reads the file. */
export async function chooseTextFile(
  accept: string,
  maxBytes: number,
): Promise<{ name: string; text: string } | undefined> {
  const file = await chooseFile(accept);
  if (!file) return undefined;
  if (file.size > maxBytes) throw new ApiError(413, { detail: t("fileTooLarge", { kilobytes: maxBytes / 1024 }) });
  return { name: file.name, text: decode(new Uint8Array(await file.arrayBuffer())) };
}

export function saveTextFile(name: string, text: string | Blob): void {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/** Spreadsheets also save text as UTF-16 with a byte order mark, or as Windows-1252. */
function decode(bytes: Uint8Array): string {
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}
