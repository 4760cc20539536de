import { useState } from "react";
import type { Attachment } from "../../api/generated";
import { safeUrl } from "../../text/links";
import { isImage, pictureCopyAddress, storedFileAddress } from "../files";
import { RedactedFile } from "../redaction/RedactButton";
import { FileContent } from "./FileContent";
import { ImageContent } from "./ImageContent";
import { MediaContent } from "./MediaContent";
import { PdfPreview } from "./PdfPreview";
import "./Attachments.css";

/** Shows images, audio and video from our own store. Everything else is a link, so that nothing loads from another host. */
export function AttachmentContent({ conversation, attachment }: { conversation: string; attachment: Attachment }) {
  const { name, contentType, url } = attachment;
  if (attachment.redacted) return <RedactedFile />;
  const stored = storedFileAddress(conversation, url);
  if (!stored) return <FileContent name={name} address={safeUrl(url)} isOutside />;
  return <StoredFile name={name} contentType={contentType} address={stored} />;
}

export function StoredFile({ name, contentType, address }: { name: string; contentType: string; address: string }) {
  const [isBroken, setBroken] = useState(false);
  if (isImage(contentType) && !isBroken) {
    return <ImageContent name={name} address={address} onError={() => setBroken(true)} />;
  }
  if (contentType === "application/pdf") {
    return (
      <div className="message-pdf">
        <FileContent name={name} address={address} isOutside={false} />
        <PdfPreview name={name} address={address} />
      </div>
    );
  }
  const copy = pictureCopyAddress(address, contentType);
  return (
    <>
      {copy && !isBroken && <ImageContent name={name} address={copy} isCopy onError={() => setBroken(true)} />}
      {/^(audio|video)\//.test(contentType) && !isBroken && (
        <MediaContent
          name={name}
          address={address}
          isVideo={contentType.startsWith("video/")}
          onError={() => setBroken(true)}
        />
      )}
      <FileContent name={name} address={address} isOutside={false} />
    </>
  );
}
