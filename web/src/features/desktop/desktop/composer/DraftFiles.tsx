import fileIcon from "icons/file-earmark-text.svg";
import removeIcon from "icons/x.svg";
import type { ReactNode } from "react";
import { pictureSource } from "../../../../shared/channels";
import { isImage, storedFileAddress, useImageSource } from "../../../../shared/conversation";
import { Banner, Button, Icon, Spinner } from "../../../../shared/ui";
import { useDraft } from "../state/context";
import { t } from "../texts";

/** The files of the next reply, and the reason why one could not be attached. */
export function DraftFiles({ conversation }: { conversation: string }) {
  const [{ attachments, uploads, fileError, options }, update] = useDraft(conversation);
  // A picture within the text is removed there.
  const listed = attachments.filter(({ url }) => !options?.mail?.html?.includes(`src="${pictureSource(url)}"`));
  const dismiss = (
    <Button size="small" variant="ghost" onClick={() => update({ fileError: undefined })}>
      {t("dismiss")}
    </Button>
  );
  return (
    <>
      {listed.length + uploads.length > 0 && (
        <ul className="composer-files" aria-label={t("attachedFiles")}>
          {listed.map(({ name, url, contentType }) => (
            <FileChip
              key={url}
              name={name}
              onRemove={() => update({ attachments: attachments.filter((each) => each.url !== url) })}
            >
              {isImage(contentType) ? (
                <Thumbnail address={storedFileAddress(conversation, url) ?? ""} />
              ) : (
                <Icon icon={fileIcon} />
              )}
            </FileChip>
          ))}
          {uploads.map(({ id, name }) => (
            <FileChip
              key={id}
              name={name}
              onRemove={() => update({ uploads: uploads.filter((each) => each.id !== id) })}
            >
              <Spinner />
            </FileChip>
          ))}
        </ul>
      )}
      {fileError && (
        <Banner tone="danger" action={dismiss}>
          {fileError}
        </Banner>
      )}
    </>
  );
}

function Thumbnail({ address }: { address: string }) {
  return <img src={useImageSource(address)} alt="" />;
}

function FileChip({ name, onRemove, children }: { name: string; onRemove: () => void; children: ReactNode }) {
  return (
    <li>
      {children}
      <span className="truncate">{name}</span>
      <Button
        size="small"
        variant="ghost"
        icon={removeIcon}
        aria-label={t("removeFile", { name })}
        data-square
        onClick={onRemove}
      />
    </li>
  );
}
