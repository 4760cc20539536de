import { useEffect, useRef, useState } from "react";
import { errorMessage, hasStatus } from "../../../../shared/api";
import type { ListImport } from "../../../../shared/api/generated";
import { formatPercent } from "../../../../shared/text";
import { Banner, Button, ProgressBar, Section } from "../../../../shared/ui";
import { t } from "./texts";

interface ImportState {
  /** The share that has been sent, while the import runs. */
  share?: number;
  result?: ListImport;
  error?: unknown;
}

type Send = (options: { signal: AbortSignal; onProgress: (share: number) => void }) => Promise<ListImport>;

/** Runs the upload of a file. It is cancelled when the component unmounts. */
export function useImport() {
  const [state, setState] = useState<ImportState>({});
  const running = useRef<AbortController>();
  useEffect(() => () => running.current?.abort(), []);
  const start = (send: Send) => {
    running.current = new AbortController();
    const { signal } = running.current;
    setState({ share: 0 });
    send({ signal, onProgress: (share) => setState({ share }) }).then(
      (result) => setState({ result }),
      (error) => setState(signal.aborted ? {} : { error }),
    );
  };
  return { ...state, isRunning: state.share !== undefined, start, cancel: () => running.current?.abort() };
}

export type Import = ReturnType<typeof useImport>;

/** The progress of an import, or its failure. Once the file is sent, it is too late to cancel. */
export function ImportStatus({ file, of: { share, error, cancel } }: { file: File; of: Import }) {
  if (error !== undefined)
    return <Banner tone="danger">{hasStatus(error, 0) ? t("interrupted") : errorMessage(error)}</Banner>;
  if (share === undefined) return null;
  const title = t("importing", { name: file.name });
  return (
    <Section
      title={title}
      description={share < 1 ? t("sent", { percent: formatPercent(Math.floor(100 * share)) }) : t("storing")}
    >
      <ProgressBar label={title} value={share < 1 ? share : undefined} />
      {share < 1 && (
        <div className="row">
          <Button onClick={cancel}>{t("cancel")}</Button>
        </div>
      )}
    </Section>
  );
}
