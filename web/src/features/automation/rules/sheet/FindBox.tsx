import searchIcon from "icons/search.svg";
import { type KeyboardEvent, useId, useMemo, useState } from "react";
import { SearchInput, useCommands } from "../../../../shared/ui";
import { findCells } from "./edits";
import { type Cell, only } from "./selection";
import { t } from "./texts";
import type { SheetState } from "./useSheet";

/** Finds text in all rows. The browser's own search sees only those in view. */
export function FindBox({ sheet }: { sheet: SheetState }) {
  const id = useId();
  const [query, setQuery] = useState("");
  const found = useMemo(() => findCells(sheet.table, query), [sheet.table, query]);
  const { active } = sheet.selection;
  const current = found.findIndex(({ row, column }) => row === active.row && column === active.column);
  const show = (cell: Cell | undefined) => cell && sheet.select(only(cell));
  useCommands([
    {
      id: "rules.find",
      label: t("find"),
      group: t("rules"),
      icon: searchIcon,
      shortcut: "mod+f",
      run: () => document.getElementById(id)?.focus(),
    },
  ]);
  const handleKey = ({ key, shiftKey }: KeyboardEvent) => {
    if (key === "Enter") show(found.at((shiftKey ? Math.max(current, 0) - 1 : current + 1) % found.length));
    if (key === "Escape") sheet.focus();
  };
  return (
    <span className="rules-find row">
      <span className="muted" role="status">
        {query && t("found", { number: current + 1, total: found.length })}
      </span>
      <SearchInput
        id={id}
        label={t("find")}
        value={query}
        onKeyDown={handleKey}
        onChange={({ target }) => {
          setQuery(target.value);
          show(findCells(sheet.table, target.value)[0]);
        }}
      />
    </span>
  );
}
