import clearIcon from "icons/x-lg.svg";
import { useState } from "react";
import type { BulkResult } from "../api/generated";
import { Badge, Button, type Column, Dialog, IconButton, Table, withoutRows } from "../ui";
import { type BulkAction, BulkDialog } from "./BulkDialog";
import { t } from "./texts";
import { type BulkSelection, bulkLimit } from "./useBulkSelection";
import "./bulk.css";

const actions: BulkAction[] = ["assign", "move", "prioritize", "addLabels", "removeLabels", "snooze", "end"];

type NamedResult = BulkResult & { id: string; name: string };

interface BulkBarProps<Row> {
  selection: BulkSelection<Row>;
  /** Called after an action, to load the list again. */
  onChange: () => void;
}

/** The actions for the selected conversations, at the bottom of their list. Those that fail stay selected. */
export function BulkBar<Row extends { id: string }>({ selection, onChange }: BulkBarProps<Row>) {
  const { page, selected, onSelect, nameOf } = selection;
  const [action, setAction] = useState<BulkAction>();
  const [results, setResults] = useState<NamedResult[]>();
  const finish = (items: BulkResult[]) => {
    const resultOf = (row: Row) => items.filter(({ conversation }) => conversation === row.id);
    setResults(selected.flatMap((row) => resultOf(row).map((each) => ({ ...each, id: row.id, name: nameOf(row) }))));
    onSelect(selected.filter((row) => resultOf(row).some(({ outcome }) => outcome === "failed")));
    onChange();
  };
  const unseen = withoutRows(selected, page).length;
  return (
    <>
      {selected.length > 0 && (
        <section className="bulk-bar row" aria-label={t("bulkActions")}>
          <p role="status">
            <strong>{t("selected", { count: selected.length })}</strong>
            {unseen > 0 && ` · ${t("notShown", { count: unseen })}`}
            {selected.length === bulkLimit && ` · ${t("atLimit")}`}
          </p>
          {actions.map((each) => (
            <Button key={each} size="small" onClick={() => setAction(each)}>
              {t(`action.${each}`)}
            </Button>
          ))}
          <IconButton size="small" icon={clearIcon} label={t("clear")} onClick={() => onSelect([])} />
        </section>
      )}
      {action && (
        <BulkDialog
          action={action}
          conversations={selected.map(({ id }) => id)}
          onResults={finish}
          onClose={() => setAction(undefined)}
        />
      )}
      {results && !action && <Results results={results} onClose={() => setResults(undefined)} />}
    </>
  );
}

const order = ["failed", "unchanged", "changed"] as const;
const tones = { failed: "danger", unchanged: "neutral", changed: "success" } as const;
const resultColumns: Column<NamedResult>[] = [
  { header: t("conversation"), wide: true, cell: ({ name }) => name },
  {
    header: t("result"),
    cell: ({ outcome, detail }) => (
      <span className="bulk-result">
        <Badge tone={tones[outcome]}>{t(`outcome.${outcome}`)}</Badge> {detail}
      </span>
    ),
  },
];

function Results({ results, onClose }: { results: readonly NamedResult[]; onClose: () => void }) {
  const [failed = [], unchanged = [], changed = []] = order.map((each) =>
    results.filter(({ outcome }) => outcome === each),
  );
  const summary = t("summary", { changed: changed.length, unchanged: unchanged.length, failed: failed.length });
  const done = (
    <Button variant="primary" data-autofocus onClick={onClose}>
      {t("done")}
    </Button>
  );
  return (
    <Dialog
      title={t("results")}
      description={failed.length > 0 ? `${summary} ${t("failedStay")}` : summary}
      size="large"
      footer={done}
      onClose={onClose}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the results. */}
      <div className="bulk-results" tabIndex={0}>
        <Table label={t("results")} columns={resultColumns} rows={[...failed, ...unchanged, ...changed]} />
      </div>
    </Dialog>
  );
}
