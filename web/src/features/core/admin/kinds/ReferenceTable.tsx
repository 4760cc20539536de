import removeIcon from "icons/x-lg.svg";
import { useContext, useState } from "react";
import { IconButton, SearchInput } from "../../../../shared/ui";
import { matches } from "../lists";
import { inSentence, t } from "../texts";
import { type DraftObject, toDraft } from "./draft";
import { FormContext } from "./formContext";
import { Picker } from "./Picker";
import type { ListProps } from "./Rows";
import { itemsOf, type Property, propertiesOf } from "./schema";
import { TextField } from "./TextField";

const searchThreshold = 12;
const maxShown = 100;

/** A list whose items name a document in their first field and add numbers to it, such as skills with proficiencies. */
export function ReferenceTable({ label, schema, pointer, value, onChange }: ListProps) {
  const { errors, references, readOnly } = useContext(FormContext);
  const [query, setQuery] = useState("");
  const [key, ...columns] = propertiesOf(itemsOf(schema));
  if (!key) return null;
  const things = inSentence(label);
  const options = references[key.schema["x-references"] ?? ""] ?? [];
  const names = new Map(options.map((option) => [option.value, option.label]));
  const rows = (value as DraftObject[]).map((item, index) => {
    const id = String(item[key.name]);
    return { item, id, name: names.get(id) ?? id, at: `${pointer}/${index}/` };
  });
  const found = rows.filter(({ id, name }) => matches(query, [id, name]));
  const first = new Set(readOnly ? found : found.slice(0, maxShown));
  const shown = rows.filter((row) => first.has(row) || Object.keys(errors).some((each) => each.startsWith(row.at)));
  const add = (ids: string[]) => onChange([...ids.map((id) => toDraft(itemsOf(schema), { [key.name]: id })), ...value]);
  const replace = (item: DraftObject) => (next?: DraftObject) =>
    onChange((value as DraftObject[]).flatMap((each) => (each === item ? (next ?? []) : each)));
  return (
    <div className="admin-references admin-rows">
      <div className="row">
        <Picker things={things} options={options} present={rows.map(({ id }) => id)} onAdd={add} />
        {(rows.length > searchThreshold || query) && (
          <SearchInput
            label={t("search", { things })}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
          />
        )}
      </div>
      {rows.length > 0 && (
        <table aria-label={label}>
          <thead>
            <tr className="muted">
              {[key, ...columns].map((column) => (
                <th key={column.name} scope="col">
                  {column.label}
                </th>
              ))}
              <td />
            </tr>
          </thead>
          <tbody>
            {shown.map(({ id, ...row }) => (
              <Row key={id} {...row} columns={columns} onChange={replace(row.item)} />
            ))}
          </tbody>
        </table>
      )}
      {found.length > first.size && <p className="muted">{t("moreMatches", { count: found.length - first.size })}</p>}
    </div>
  );
}

interface RowProps {
  item: DraftObject;
  name: string;
  /** The start of its fields' pointers. */
  at: string;
  columns: Property[];
  /** Undefined removes the row. */
  onChange: (item: DraftObject | undefined) => void;
}

function Row({ item, name, at, columns, onChange }: RowProps) {
  return (
    <tr>
      <th scope="row">{name}</th>
      {columns.map((column) => (
        <td key={column.name}>
          <TextField
            hideLabel
            required
            label={t("cellLabel", { column: column.label, row: name })}
            schema={{ ...column.schema, description: undefined }}
            pointer={at + column.name}
            value={String(item[column.name])}
            onChange={(text) => onChange({ ...item, [column.name]: text })}
          />
        </td>
      ))}
      <td>
        <IconButton icon={removeIcon} label={t("remove", { thing: name })} onClick={() => onChange(undefined)} />
      </td>
    </tr>
  );
}
