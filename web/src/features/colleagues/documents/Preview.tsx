import { useLoad } from "../../../shared/api";
import type { WorkspaceDocument } from "../../../shared/api/generated";
import { PdfPages, readStoredFile, StoredFile } from "../../../shared/conversation";
import { WhenLoaded } from "../../../shared/ui";
import { versionAddress } from "./describe";
import { t } from "./texts";

const textLimit = 200_000;
const textName = /\.(txt|md|csv|tsv|log|json|ya?ml|xml)$/i;

/** Shows the current version of a PDF file, a picture or a short text. */
export function Preview({ document: { id, name, version, contentType, size } }: { document: WorkspaceDocument }) {
  const address = `${versionAddress(id, version)}?preview=true`;
  if (contentType === "application/pdf")
    return (
      <div className="documents-pdf">
        <PdfPages address={address} />
      </div>
    );
  if (contentType.startsWith("image/"))
    return (
      <div className="documents-image">
        <StoredFile name={name} contentType={contentType} address={address} />
      </div>
    );
  return textName.test(name) && size <= textLimit ? <TextPreview address={address} /> : <NoPreview />;
}

function TextPreview({ address }: { address: string }) {
  const result = useLoad(async (signal) => ({ text: await decode(await readStoredFile(address, signal)) }), [address]);
  return (
    <WhenLoaded result={result}>
      {({ text }) =>
        text === undefined ? (
          <NoPreview />
        ) : (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the text
          <p className="documents-text" dir="auto" tabIndex={0}>
            {text}
          </p>
        )
      }
    </WhenLoaded>
  );
}

function NoPreview() {
  return <p className="documents-text muted">{t("noPreview")}</p>;
}

/** Reads UTF-8, and UTF-16 with a byte order mark. A guess at another encoding could show wrong letters. */
async function decode(file: Blob): Promise<string | undefined> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const mark = bytes.subarray(0, 2).join();
  const encoding = mark === "255,254" ? "utf-16le" : mark === "254,255" ? "utf-16be" : "utf-8";
  const text = new TextDecoder(encoding).decode(bytes);
  return text.includes("\uFFFD") ? undefined : text;
}
