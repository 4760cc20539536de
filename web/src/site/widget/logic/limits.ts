import type { Settings } from "../protocol";
import { texts } from "../texts";

export const maxNameLength = 100;
export const maxEmailLength = 254;
export const maxPageLength = 2048;
/** The server's rule. A browser's own check also accepts a domain without a dot. */
export const emailPattern = /^[^@\s]+@[^@\s]+\.[^@\s]+$/;

const maxFilesPerMessage = 5;
const maxUnsentMessages = 50;

/** Returns the reason why the text is too long, if it is. Like the server, it counts Unicode scalars. */
export function lengthRefusal(text: string, limit: number): string | undefined {
  if (text.length <= limit) return undefined;
  const length = [...text].length;
  return length > limit ? texts.tooLong(length, limit) : undefined;
}

export function outboxRefusal(unsent: number): string | undefined {
  return unsent >= maxUnsentMessages ? texts.outboxFull(maxUnsentMessages) : undefined;
}

/** Returns the reason why the server would refuse the file, which saves the visitor the upload. */
export function fileRefusal(
  file: { name: string; size: number },
  attached: number,
  settings: Pick<Settings, "allowFiles" | "fileExtensions" | "maxFileBytes">,
): string | undefined {
  const name = file.name.toLowerCase();
  if (!settings.allowFiles) return texts.filesOff;
  if (attached >= maxFilesPerMessage) return texts.tooManyFiles(maxFilesPerMessage);
  if (!settings.fileExtensions.some((extension) => name.endsWith(`.${extension}`))) {
    return texts.fileType(settings.fileExtensions);
  }
  if (file.size === 0) return texts.fileEmpty;
  if (file.size > settings.maxFileBytes) return texts.fileTooLarge(Math.round(settings.maxFileBytes / 2 ** 20));
  return undefined;
}
