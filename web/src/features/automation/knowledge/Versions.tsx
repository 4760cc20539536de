import { useState } from "react";
import { api, useLoad } from "../../../shared/api";
import type { Article } from "../../../shared/api/generated";
import { VersionList } from "../../../shared/editing";
import { Button, Dialog, WhenLoaded } from "../../../shared/ui";
import { ArticlePreview } from "./ArticlePreview";
import { t } from "./texts";
import { type Content, contentOf } from "./useArticle";

interface VersionsProps {
  base: string;
  article: Article;
  /** Absent without the right to edit. */
  onRestore?: (content: Content) => void;
}

export function Versions(props: VersionsProps) {
  const { base, article } = props;
  const [selected, setSelected] = useState<number>();
  const versions = useLoad(
    (signal) =>
      api.get("/knowledge-bases/{id}/articles/{article}/versions", { path: { id: base, article: article.id }, signal }),
    [article.version],
    { keepPrevious: true },
  );
  return (
    <>
      <WhenLoaded result={versions}>
        {({ items }) => (
          <VersionList
            versions={items.map(({ version, state, updatedAt, updatedBy }) => ({
              version,
              publishedAt: updatedAt,
              author: updatedBy,
              note: t(`state.${state}`),
            }))}
            live={article.publishedVersion ?? null}
            onSelect={setSelected}
          />
        )}
      </WhenLoaded>
      {selected && <VersionDialog {...props} version={selected} onClose={() => setSelected(undefined)} />}
    </>
  );
}

function VersionDialog(props: VersionsProps & { version: number; onClose: () => void }) {
  const { base, article, version, onRestore, onClose } = props;
  const path = { id: base, article: article.id };
  const loaded = useLoad(
    (signal) =>
      api.get("/knowledge-bases/{id}/articles/{article}", { path, query: { version }, signal }).then(contentOf),
    [version],
  );
  const restore = () => {
    if (loaded.data) onRestore?.(loaded.data);
    onClose();
  };
  const footer = onRestore && (
    <Button variant="primary" disabled={!loaded.data} onClick={restore}>
      {t("restore")}
    </Button>
  );
  return (
    <Dialog
      title={t("version", { version })}
      description={onRestore && t("restoreHint")}
      size="large"
      footer={footer}
      closeOnOutsideClick
      onClose={onClose}
    >
      <WhenLoaded result={loaded}>{(content) => <ArticlePreview {...content} />}</WhenLoaded>
    </Dialog>
  );
}
