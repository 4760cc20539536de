import { basePath } from "../api";

export function storedFileReference(id: string): string {
  return `https://files.tandem.invalid/${id}`;
}

export function storedFileId(reference: string): string | undefined {
  return /^https:\/\/files\.tandem\.invalid\/([\w-]+)$/.exec(reference)?.[1];
}

/** Returns the address at which a user reads a file of our own store, or nothing for an outside link. */
export function storedFileAddress(conversation: string, reference: string): string | undefined {
  const id = storedFileId(reference);
  return id && `${basePath}/conversations/${encodeURIComponent(conversation)}/files/${id}`;
}

export function isImage(contentType: string): boolean {
  return /^image\/(png|jpeg|gif|webp)$/.test(contentType);
}

/** Returns the address of a JPEG that the server makes of a picture which browsers cannot show, or else nothing. */
export function pictureCopyAddress(address: string, contentType: string): string | undefined {
  const hasCopy = contentType.startsWith("image/") && !isImage(contentType);
  return hasCopy ? `${address.replace(/\?.*/, "")}.2048.jpg` : undefined;
}
