import chevronIcon from "icons/chevron-down.svg";
import { type ReactNode, useEffect, useState } from "react";
import { containsTyped } from "../text";
import { Button } from "./Button";
import { Checkbox } from "./Choice";
import { Icon } from "./Icon";
import { SearchInput } from "./Input";
import { Popover } from "./Popover";
import { t } from "./texts";
import "./MultiSelect.css";

export interface SelectOption {
  id: string;
  label: string;
  hint?: string;
}

interface MultiSelectProps {
  label: string;
  icon?: string;
  options: readonly SelectOption[];
  selected: readonly string[];
  onChange: (selected: string[]) => void;
  /** Leaves the selection off the button, for a choice that is not a filter. */
  plain?: boolean;
  /** Replaces "Clear" where an empty selection means the default one. */
  clearLabel?: string;
  /** Lets the options be loaded on demand. */
  onOpen?: () => void;
  /** Shown while there are no options, such as a skeleton or an error. */
  placeholder?: ReactNode;
}

const fewestSearchable = 8;
const mostShown = 100;

/** A filter: a button that names the selection and opens a searchable list of checkboxes. */
export function MultiSelect(props: MultiSelectProps) {
  const { label, icon, options, selected, plain } = props;
  const isActive = !plain && selected.length > 0;
  const first = options.find(({ id }) => id === selected[0])?.label ?? selected[0];
  return (
    <Popover
      label={label}
      trigger={(attributes) => (
        <Button className="ui-multi-select" icon={icon} data-active={isActive} {...attributes}>
          <span className="truncate">{isActive ? `${label}: ${first}` : label}</span>
          {isActive && selected.length > 1 && ` +${selected.length - 1}`}
          <Icon icon={chevronIcon} size={10} />
        </Button>
      )}
    >
      {(close) => <Options {...props} close={close} />}
    </Popover>
  );
}

function Options(props: MultiSelectProps & { close: () => void }) {
  const { options, selected, onChange, clearLabel, onOpen, placeholder, close } = props;
  useEffect(() => onOpen?.(), [onOpen]);
  const [search, setSearch] = useState("");
  // The selection at opening comes first and stays in place. It may hold ids that are no longer among the options.
  const [initial] = useState(selected);
  const all: SelectOption[] = [
    ...initial.map((id) => options.find((option) => option.id === id) ?? { id, label: id }),
    ...options.filter(({ id }) => !initial.includes(id)),
  ];
  const matches = all.filter(({ label }) => containsTyped(label, search));
  const clear = () => {
    onChange([]);
    close();
  };
  return (
    <>
      {all.length >= fewestSearchable && (
        <SearchInput label={t("search")} value={search} onChange={({ target }) => setSearch(target.value)} />
      )}
      <div className="ui-multi-select-options">
        {matches.slice(0, mostShown).map(({ id, label, hint }) => (
          <Checkbox
            key={id}
            label={label}
            hint={hint}
            checked={selected.includes(id)}
            onChange={(checked) => onChange(checked ? [...selected, id] : selected.filter((other) => other !== id))}
          />
        ))}
        {matches.length === 0 && (placeholder || <p className="muted">{t(search ? "noMatches" : "noOptions")}</p>)}
        {matches.length > mostShown && (
          <p className="muted">{t("moreOptions", { count: matches.length - mostShown })}</p>
        )}
      </div>
      {all.length > 0 && (
        <Button variant="ghost" size="small" disabled={selected.length === 0} onClick={clear}>
          {clearLabel ?? t("clear")}
        </Button>
      )}
    </>
  );
}
