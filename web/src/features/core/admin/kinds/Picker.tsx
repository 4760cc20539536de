import plusIcon from "icons/plus-lg.svg";
import { useState } from "react";
import { Button, Checkbox, Dialog, SearchInput } from "../../../../shared/ui";
import { matches, toggled } from "../lists";
import { t } from "../texts";
import type { Option } from "./references";
import "./Picker.css";

const maxShown = 100;

interface PickerProps {
  /** The plural for the options, such as "skills". */
  things: string;
  options: Option[];
  /** The values that cannot be added again. */
  present: string[];
  onAdd: (values: string[]) => void;
}

/** A button that opens a searchable list, from which several options can be added at once. */
export function Picker(props: PickerProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <div>
      <Button size="small" icon={plusIcon} onClick={() => setOpen(true)}>
        {t("add", { thing: props.things })}
      </Button>
      {isOpen && <PickerDialog {...props} onClose={() => setOpen(false)} />}
    </div>
  );
}

function PickerDialog({ things, options, present, onAdd, onClose }: PickerProps & { onClose: () => void }) {
  const [query, setQuery] = useState("");
  const [chosen, setChosen] = useState<string[]>([]);
  const taken = new Set(present);
  const found = options.filter(({ value, label }) => !taken.has(value) && matches(query, [label, value]));
  const add = () => {
    onAdd(chosen);
    onClose();
  };
  const chooseAll = () => setChosen([...new Set([...chosen, ...found.map(({ value }) => value)])]);
  const footer = (
    <>
      {found.length > 1 && <Button onClick={chooseAll}>{t("selectAll", { count: found.length })}</Button>}
      <Button variant="primary" disabled={chosen.length === 0} onClick={add}>
        {t("addCount", { count: chosen.length })}
      </Button>
    </>
  );
  return (
    <Dialog title={t("add", { thing: things })} size="small" footer={footer} onClose={onClose}>
      {/* Enter would submit the form around the dialog. */}
      <fieldset className="admin-rows" onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}>
        <SearchInput label={t("search", { things })} value={query} onChange={(event) => setQuery(event.target.value)} />
        {found.slice(0, maxShown).map(({ value, label }) => (
          <Checkbox
            key={value}
            label={label}
            checked={chosen.includes(value)}
            onChange={(checked) => setChosen(toggled(chosen, value, checked))}
          />
        ))}
        {found.length > maxShown && <p className="muted">{t("moreMatches", { count: found.length - maxShown })}</p>}
        {found.length === 0 && <p className="muted">{t(query ? "noMatches" : "nothingToChoose")}</p>}
      </fieldset>
    </Dialog>
  );
}
