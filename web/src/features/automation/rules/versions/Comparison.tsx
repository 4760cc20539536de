import { useMemo, useState } from "react";
import { useLoad } from "../../../../shared/api";
import { Badge, Button, type Column, Table, WhenLoaded } from "../../../../shared/ui";
import { readVersion } from "../kinds";
import type { Details } from "../model";
import { t } from "../texts";
import type { OpenDocument } from "../useDocument";
import { compareLines, differingKeys, type LineChange } from "./compare";
import type { Outline } from "./outline";

/** A published version, the draft on the page, or an empty document. */
export type Revision = number | "draft" | "nothing";

const pageSize = 100;
const tones = { added: "success", removed: "danger", changed: "warning", moved: "neutral" } as const;

export function Comparison<D extends Details>({
  open,
  from,
  to,
}: {
  open: OpenDocument<D>;
  from: Revision;
  to: Revision;
}) {
  const { kind, summary, draft } = open;
  const read = async (revision: Revision, signal: AbortSignal): Promise<Outline> => {
    if (revision === "nothing") return { settings: new Map(), lines: [] };
    return kind.outline(revision === "draft" ? draft.value : await readVersion(kind, summary.id, revision, signal));
  };
  const outlines = useLoad((signal) => Promise.all([read(from, signal), read(to, signal)]), [from, to]);
  return <WhenLoaded result={outlines}>{([older, newer]) => <Differences older={older} newer={newer} />}</WhenLoaded>;
}

function Differences({ older, newer }: { older: Outline; newer: Outline }) {
  const changes = useMemo(() => compareLines(older.lines, newer.lines), [older, newer]);
  const [limit, setLimit] = useState(pageSize);
  const settings = differingKeys(older.settings, newer.settings);
  if (changes.length + settings.length === 0) return <p className="muted">{t("noDifferences")}</p>;
  const labels = new Set([newer, older].flatMap(({ lines }) => [...(lines[0]?.cells.keys() ?? [])]));
  const columns: Column<LineChange>[] = [
    { header: t("row"), cell: ({ from = 0, to = from, isMoved }) => (isMoved ? `${from + 1} → ${to + 1}` : to + 1) },
    { header: t("change"), cell: ({ kind }) => <Badge tone={tones[kind]}>{t(kind)}</Badge> },
    ...[...labels].map((header) => ({
      id: `cell ${header}`,
      header,
      cell: ({ from = -1, to = -1 }: LineChange) => (
        <Difference before={older.lines[from]?.cells.get(header)} after={newer.lines[to]?.cells.get(header)} />
      ),
    })),
  ];
  const rows = changes.slice(0, limit).map((change) => ({ ...change, id: `${change.from} ${change.to}` }));
  return (
    <div className="rules-comparison stack">
      {settings.length > 0 && (
        <dl className="rules-facts">
          {settings.map((label) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>
                <Difference before={older.settings.get(label)} after={newer.settings.get(label)} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {rows.length > 0 && <Table label={t("differences")} columns={columns} rows={rows} scrolls />}
      {changes.length > limit && (
        <Button onClick={() => setLimit(limit + pageSize)}>
          {t("showMore", { remaining: changes.length - limit })}
        </Button>
      )}
    </div>
  );
}

function Difference({ before = "", after = "" }: { before?: string; after?: string }) {
  if (before === after) return <span>{after}</span>;
  return (
    <>
      {before && <del data-tone="danger">{before}</del>} {after && <ins data-tone="success">{after}</ins>}
    </>
  );
}
