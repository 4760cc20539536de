import type { MailBody } from "../../../../shared/api/generated";
import { AttachmentContent, fileKey, isImage, type ShownHtml } from "../../../../shared/conversation";
import type { MailProps } from "./MailCard";

interface MailFilesProps extends Pick<MailProps, "conversation" | "attachments"> {
  /** Whether HTML is on its way, which may show some of the pictures. */
  awaitsHtml: boolean;
  body: MailBody | undefined;
  shown: ShownHtml | undefined;
}

/** A mail's attachments, without the pictures that its HTML shows. */
export function MailFiles({ conversation, attachments, awaitsHtml, body, shown }: MailFilesProps) {
  const isInline = (name: string) => body?.inlineFiles.includes(name) && shown?.placedImages.includes(name);
  const files = attachments.filter(
    ({ name, contentType }) => !(isImage(contentType) && (awaitsHtml || isInline(name))),
  );
  return files.length === 0 ? null : (
    <div className="mail-files">
      {files.map((attachment, index) => (
        <AttachmentContent key={fileKey(attachment, index)} conversation={conversation} attachment={attachment} />
      ))}
    </div>
  );
}
