import columnsIcon from "icons/layout-three-columns.svg";
import searchIcon from "icons/search.svg";
import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { ListenedPost } from "../../../../shared/api/generated";
import { Button, type Column, EmptyState, MultiSelect, Table, WhenLoaded } from "../../../../shared/ui";
import type { Summary } from "../charts/statistics";
import { t } from "../texts";
import { among, type View } from "../view";
import { cellsOf, columnIds, defaultColumns } from "./columns";
import { PostDialog } from "./PostDialog";

/** The posts behind the charts. The list loads again whenever the summary's counts change. */
export function PostList({ summary, view, onChange }: { summary: Summary; view: View; onChange: () => void }) {
  const [cursors, setCursors] = useState<string[]>([]);
  const [opened, setOpened] = useState<ListenedPost>();
  const body = { filter: view.filter, cursor: cursors.at(-1) };
  const page = useLoad((signal) => api.post("/social-listening/posts", { body, signal }), [body, summary.groups], {
    keepPrevious: true,
  });
  const next = page.data?.nextCursor;
  const [chosen, cells] = [among(columnIds, view.parameters.columns ?? defaultColumns), cellsOf(summary)];
  const text = (post: ListenedPost) => (
    <button type="button" className="listening-post ui-table-link truncate" dir="auto" onClick={() => setOpened(post)}>
      {post.text.trim() || t("noText")}
    </button>
  );
  const columns: Column<ListenedPost>[] = [
    { header: t("post"), cell: text },
    ...chosen.map((id) => ({ header: t(id), cell: cells[id] })),
  ];
  return (
    <>
      <div className="listening-bar row">
        <MultiSelect
          plain
          label={t("columns")}
          icon={columnsIcon}
          clearLabel={t("defaultColumns")}
          options={columnIds.map((id) => ({ id, label: t(id) }))}
          selected={chosen}
          onChange={(ids) => view.change({ columns: ids.join() })}
        />
        <Button className="listening-paging" disabled={!body.cursor} onClick={() => setCursors(cursors.slice(0, -1))}>
          {t("newer")}
        </Button>
        <Button disabled={!next} onClick={() => next && next !== body.cursor && setCursors([...cursors, next])}>
          {t("older")}
        </Button>
      </div>
      <WhenLoaded result={page}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState icon={searchIcon} title={t("noPosts")} description={t("noPostsHint")} />
          ) : (
            <Table label={t("posts")} columns={columns} rows={items} scrolls />
          )
        }
      </WhenLoaded>
      {opened && (
        <PostDialog post={opened} summary={summary} onErased={onChange} onClose={() => setOpened(undefined)} />
      )}
    </>
  );
}
