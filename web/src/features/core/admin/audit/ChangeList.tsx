import auditIcon from "icons/clock-history.svg";
import { useState } from "react";
import { readPages, useLoad } from "../../../../shared/api";
import { formatDateTime } from "../../../../shared/text";
import {
  Badge,
  Button,
  type Column,
  EmptyState,
  ErrorState,
  Table,
  type Tone,
  WhenLoaded,
} from "../../../../shared/ui";
import { ChangeDialog } from "./ChangeDialog";
import { type Change, type Filters, inWords, readChanges, type Source } from "./changes";
import { differences } from "./differences";
import { t } from "./texts";

interface ChangeListProps {
  source: Source;
  filters: Filters;
  kinds: Map<string, string>;
  onClearFilters: () => void;
}

const tones: Record<string, Tone> = { created: "success", joined: "success", deleted: "danger", removed: "danger" };

/** Names the top-level fields that an update changed. */
function summary({ before, after }: Change): string {
  if (!before || !after) return "";
  return [...new Set(differences(before, after).map(({ field }) => field.split(".")[0]))].join(", ");
}

/** The changes that match, newest first. Give it a new key when the source or the filters change. */
export function ChangeList({ source, filters, kinds, onClearFilters }: ChangeListProps) {
  const [pages, setPages] = useState(1);
  const [opened, setOpened] = useState<Change>();
  const list = useLoad(
    (signal) => readPages((cursor) => readChanges(source, filters, cursor, signal), pages),
    [pages],
    { keepPrevious: true },
  );
  const title = ({ kind, id }: Change) => (kinds.get(kind) ?? kind) + (id === kind ? "" : `: ${id}`);
  const columns: Column<{ id: string; change: Change }>[] = [
    {
      header: t("item"),
      wide: true,
      cell: ({ change }) => (
        <button type="button" className="ui-table-link audit-open" onClick={() => setOpened(change)}>
          {title(change)}
        </button>
      ),
    },
    { header: t("action"), cell: ({ change }) => <Badge tone={tones[change.action]}>{inWords(change.action)}</Badge> },
    { header: t("changed"), secondary: true, cell: ({ change }) => <span className="muted">{summary(change)}</span> },
    { header: t("who"), secondary: true, cell: ({ change }) => change.who || t("unknownUser") },
    { header: t("time"), secondary: true, cell: ({ change }) => formatDateTime(change.time) },
  ];
  const empty = Object.values(filters).some(Boolean) ? (
    <EmptyState
      icon={auditIcon}
      title={t(list.data?.nextCursor ? "noRecentMatchesTitle" : "noMatchesTitle")}
      description={t("noMatchesDescription")}
      action={<Button onClick={onClearFilters}>{t("clearFilters")}</Button>}
    />
  ) : (
    <EmptyState icon={auditIcon} title={t("emptyTitle")} description={t("emptyDescription")} />
  );
  if (list.error !== undefined) return <ErrorState error={list.error} onRetry={list.reload} />;
  return (
    <WhenLoaded result={list}>
      {({ items, nextCursor }) => (
        <>
          {items.length === 0 ? (
            empty
          ) : (
            <Table
              label={t("title")}
              columns={columns}
              rows={items.map((change, index) => ({ id: `${index}`, change }))}
            />
          )}
          {nextCursor && (
            <Button className="audit-older" busy={list.loading} onClick={() => setPages(pages + 1)}>
              {t("showOlder")}
            </Button>
          )}
          {opened && <ChangeDialog title={title(opened)} change={opened} onClose={() => setOpened(undefined)} />}
        </>
      )}
    </WhenLoaded>
  );
}
