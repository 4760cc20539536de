import plusIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useContext, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { Banner, Button, IconButton, SearchInput } from "../../../../shared/ui";
import type { DocumentForm } from "../kinds/documentForm";
import { type DraftObject, toDraft } from "../kinds/draft";
import { FormContext } from "../kinds/formContext";
import { SchemaFields } from "../kinds/SchemaFields";
import { itemsOf } from "../kinds/schema";
import { t } from "./texts";

/** Each row has a menu of all agents or queues, so a long map is searched instead of drawn. */
const [fewestRows, mostRows, mostOptions] = [3, 25, 50_000];

/** The rows of a map between the case system's names and Tandem's. */
export function MapRows({ form, field }: { form: DocumentForm; field: string }) {
  const ref = useRef<HTMLDivElement>(null);
  const { errors, references } = useContext(FormContext);
  const fitting = Math.floor(mostOptions / (references[field]?.length || 1));
  const shownRows = Math.max(fewestRows, Math.min(mostRows, fitting));
  const [search, setSearch] = useState("");
  const [focused, setFocused] = useState<number>();
  const schema = itemsOf(form.schema.properties?.[field] ?? {});
  const rows = form.draft[field] as DraftObject[];
  const setRows = (next: DraftObject[]) => form.setDraft({ ...form.draft, [field]: next });
  const names = new Map<unknown, string>(references[field]?.map(({ value, label }) => [value, label]));
  const textOf = (row: DraftObject) =>
    Object.values(row)
      .map((value) => `${value} ${names.get(value) ?? ""}`)
      .join(" ");
  const matching = rows.filter(
    (row, index) => index === focused || textOf(row).toLowerCase().includes(search.toLowerCase()),
  );
  const shown = new Set(matching.slice(-shownRows));
  const hasError = (index: number) => Object.keys(errors).some((key) => `${key}/`.startsWith(`/${field}/${index}/`));
  const add = () => {
    flushSync(() => {
      setSearch("");
      setRows([...rows, toDraft(schema) as DraftObject]);
    });
    ref.current?.querySelector<HTMLElement>("fieldset:last-of-type input")?.focus();
  };
  const renderRow = (row: DraftObject, index: number) => (
    <fieldset key={index} aria-label={t("row", { number: index + 1 })} onFocus={() => setFocused(index)}>
      <SchemaFields
        schema={schema}
        pointer={`/${field}/${index}`}
        value={row}
        onChange={(next) => setRows(rows.map((each) => (each === row ? next : each)))}
      />
      <IconButton
        icon={removeIcon}
        label={t("removeRow", { number: index + 1 })}
        onClick={() => setRows(rows.filter((each) => each !== row))}
      />
    </fieldset>
  );
  return (
    <div ref={ref} className="admin-map admin-rows">
      {errors[`/${field}`] && <Banner tone="danger">{errors[`/${field}`]}</Banner>}
      {(rows.length > shownRows || search) && (
        <SearchInput
          label={t("findRow")}
          value={search}
          onFocus={() => setFocused(undefined)}
          onChange={(event) => setSearch(event.target.value)}
        />
      )}
      {rows.length === 0 && <p className="muted">{t("noRows")}</p>}
      {matching.length > shownRows && (
        <p className="muted">{t("moreRows", { shown: shownRows, total: matching.length })}</p>
      )}
      {rows.map((row, index) => (shown.has(row) || hasError(index)) && renderRow(row, index))}
      <div>
        <Button size="small" icon={plusIcon} onClick={add}>
          {t("addRow")}
        </Button>
      </div>
    </div>
  );
}
