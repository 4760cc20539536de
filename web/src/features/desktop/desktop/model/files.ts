import type { ContentLimits } from "../../../../shared/api/generated";
import { t } from "../texts";

const office = "application/vnd.openxmlformats-officedocument";
/** The server's limits. It also checks that the content matches the extension. */
const contentTypes = {
  png: "image/png",
  jpg: "image/jpeg",
  jpeg: "image/jpeg",
  gif: "image/gif",
  webp: "image/webp",
  heic: "image/heic",
  heif: "image/heic",
  avif: "image/avif",
  tif: "image/tiff",
  tiff: "image/tiff",
  bmp: "image/bmp",
  mp4: "video/mp4",
  mov: "video/quicktime",
  webm: "video/webm",
  pdf: "application/pdf",
  txt: "text/plain",
  csv: "text/csv",
  docx: `${office}.wordprocessingml.document`,
  xlsx: `${office}.spreadsheetml.sheet`,
};
const megabyte = 2 ** 20;

export type FileLimits = Pick<ContentLimits, "fileTypes" | "fileBytes" | "fileCount">;
const usual: FileLimits = { fileTypes: ["*/*"], fileBytes: 10 * megabyte, fileCount: 5 };

function takes({ fileTypes }: FileLimits, contentType: string): boolean {
  return [contentType, `${contentType.split("/")[0]}/*`, "*/*"].some((pattern) => fileTypes.includes(pattern));
}

/** The server sends a picture as a JPEG if the channel does not take its format or its size. */
function isConvertible(limits: FileLimits, contentType: string): boolean {
  return contentType.startsWith("image/") && takes(limits, "image/jpeg");
}

export function allowsFileType(limits: FileLimits, contentType: string): boolean {
  return takes(limits, contentType) || isConvertible(limits, contentType);
}

/** Returns the extensions that both the server and the channel accept. */
export function fileExtensions(limits = usual): string[] {
  return Object.entries(contentTypes).flatMap(([extension, type]) => (allowsFileType(limits, type) ? [extension] : []));
}

/** Returns why a file cannot be attached, which saves the upload. */
export function fileRefusal(
  { name, size }: { name: string; size: number },
  attached: number,
  limits = usual,
): string | undefined {
  const extensions = fileExtensions(limits);
  if (extensions.length === 0) return t("noFiles", { name });
  if (attached >= limits.fileCount) return t("tooManyFiles", { count: limits.fileCount });
  const type = Object.entries(contentTypes).find(([extension]) => name.toLowerCase().endsWith(`.${extension}`))?.[1];
  if (!type || !allowsFileType(limits, type)) return t("fileType", { name, types: extensions.join(", ") });
  const bytes = isConvertible(limits, type) ? usual.fileBytes : Math.min(limits.fileBytes, usual.fileBytes);
  return size > bytes ? t("fileTooLarge", { name, limit: Math.floor((10 * bytes) / megabyte) / 10 }) : undefined;
}
