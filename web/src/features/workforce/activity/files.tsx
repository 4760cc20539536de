import outsideIcon from "icons/box-arrow-up-right.svg";
import fileIcon from "icons/file-earmark-text.svg";
import uploadIcon from "icons/upload.svg";
import { useEffect, useState } from "react";
import { ApiError, basePath, errorMessage, upload, useAction } from "../../../shared/api";
import type { DevelopmentFile } from "../../../shared/api/generated";
import { downloadWithToken, isImage, useImageSource } from "../../../shared/conversation";
import { chooseFile } from "../../../shared/editing";
import { useLatest } from "../../../shared/state";
import { Banner, Button, Icon, ProgressBar } from "../../../shared/ui";
import { t } from "./texts";

const maxMegabytes = 50;

const addressOf = (id: string) => `${basePath}/development-files/${encodeURIComponent(id)}`;

export function FileLink({ id, name }: Pick<DevelopmentFile, "id" | "name">) {
  return (
    <a className="activity-link row" href={addressOf(id)} download={name} onClick={downloadWithToken}>
      <Icon icon={fileIcon} />
      <span className="truncate">{name}</span>
    </a>
  );
}

export function WebLink({ url }: { url: string }) {
  return (
    <a className="activity-link row" href={url} target="_blank" rel="noopener noreferrer">
      <Icon icon={outsideIcon} />
      <span className="truncate">{url}</span>
    </a>
  );
}

/** Shows a picture or plays a sound or a video. Other files, and formats that the browser lacks, are links. */
export function FileView({ file }: { file: DevelopmentFile }) {
  const [isBroken, setBroken] = useState(false);
  const isMedia = isImage(file.contentType) || /^(audio|video)\//.test(file.contentType);
  return isMedia && !isBroken ? <Media file={file} onError={() => setBroken(true)} /> : <FileLink {...file} />;
}

function Media({ file: { id, name, contentType }, onError }: { file: DevelopmentFile; onError: () => void }) {
  const shared = { className: "activity-media", src: useImageSource(addressOf(id)), onError };
  if (isImage(contentType)) return <img alt={name} {...shared} />;
  const Player = contentType.startsWith("video/") ? "video" : "audio";
  return <Player controls preload="metadata" aria-label={name} {...shared} />;
}

/** Uploads a file of the user's choice. Leaving the page ends the upload. */
export function UploadButton({ onUploaded }: { onUploaded: (file: DevelopmentFile) => void }) {
  const [progress, setProgress] = useState({ name: "", share: 0 });
  const [controller] = useState(() => new AbortController());
  useEffect(() => () => controller.abort(), [controller]);
  const finish = useLatest(onUploaded);
  const send = useAction(async (body: File) => {
    if (body.size > maxMegabytes << 20)
      throw new ApiError(413, { detail: t("fileTooLarge", { megabytes: maxMegabytes }) });
    const onProgress = (share: number) => setProgress({ name: body.name, share });
    onProgress(0);
    const options = { query: { name: body.name }, body, signal: controller.signal, onProgress };
    finish(await upload("/development-files", options));
  });
  const choose = () => chooseFile("").then((file) => file && send.run(file));
  return (
    <div className="activity-upload">
      <Button size="small" icon={uploadIcon} busy={send.busy} onClick={choose}>
        {t("addFile")}
      </Button>
      {send.busy && <ProgressBar label={t("uploading", { name: progress.name })} value={progress.share} />}
      {send.error !== undefined && <Banner tone="danger">{errorMessage(send.error)}</Banner>}
    </div>
  );
}
