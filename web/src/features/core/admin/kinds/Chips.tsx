import removeIcon from "icons/x.svg";
import { IconButton } from "../../../../shared/ui";
import { toggled } from "../lists";
import { inSentence, t } from "../texts";
import { appearanceOf } from "./appearance";
import { Picker } from "./Picker";
import type { ListProps } from "./Rows";
import type { Option } from "./references";

/** The chosen ones of many options. */
export function Chips({ label, schema, options, value, onChange }: ListProps & { options: Option[] }) {
  const names = new Map(options.map((option) => [option.value, option.label]));
  const ids = value.map(String);
  const things = inSentence(appearanceOf(schema["x-references"] ?? "").title ?? label);
  return (
    <div className="admin-chips">
      {ids.map((id) => (
        <span key={id} className="admin-chip">
          <span className="truncate">{names.get(id)}</span>
          <IconButton
            size="small"
            icon={removeIcon}
            label={t("remove", { thing: names.get(id) ?? id })}
            onClick={() => onChange(toggled(ids, id, false))}
          />
        </span>
      ))}
      <Picker things={things} options={options} present={ids} onAdd={(added) => onChange([...ids, ...added])} />
    </div>
  );
}
