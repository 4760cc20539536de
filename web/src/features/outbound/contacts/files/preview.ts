import { api } from "../../../../shared/api";

const previewBytes = 256 * 1024;

export const isPartial = (file: File) => file.size > previewBytes;

/** Lets the server read the start of a file. With a list, the result has its contacts and bad rows. */
export function readPreview(file: File, query: { list?: string; mapping?: string } = {}, signal?: AbortSignal) {
  return api.post("/contact-file-previews", {
    query: { ...query, partial: `${isPartial(file)}` },
    body: file.slice(0, previewBytes),
    signal,
  });
}
