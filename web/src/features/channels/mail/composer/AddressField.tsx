import { type KeyboardEvent, useId, useRef, useState } from "react";
import type { ChannelProps } from "../../../../shared/channels";
import { useFloating } from "../../../../shared/ui";
import { t } from "../texts";
import { splitAddresses } from "./recipients";
import { type Completion, useCompletions } from "./useCompletions";

interface AddressFieldProps extends ChannelProps {
  label: string;
  addresses: readonly string[];
  onChange: (addresses: string[]) => void;
}

/** Shows the text as it was typed for as long as it means the same addresses, and completes the last one. */
export function AddressField({ label, addresses, onChange, ...channel }: AddressFieldProps) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState("");
  const [query, setQuery] = useState("");
  const [chosen, setChosen] = useState<string>();
  const items = useCompletions(channel, query).filter(({ address }) => !addresses.includes(address));
  // A whole address is replaced only by choice, although it may be a part of another.
  const active = items.find(({ address }) => address === chosen) ?? (/@.+\./.test(query) ? undefined : items[0]);
  const joined = addresses.join(", ");
  const change = (text: string, next: string) => {
    setTyped(text);
    setQuery(next);
    setChosen(undefined);
    onChange(splitAddresses(text));
  };
  const pick = ({ address }: Completion) => change(`${[...addresses.slice(0, -1), address].join(", ")}, `, "");
  const handleKey = (event: KeyboardEvent) => {
    if (items.length === 0) return;
    const index = active ? items.indexOf(active) : -1;
    if (event.key === "ArrowDown") setChosen(items[(index + 1) % items.length]?.address);
    else if (event.key === "ArrowUp") setChosen(items.at(Math.max(index, 0) - 1)?.address);
    else if (event.key === "Escape") setQuery("");
    else if (active && (event.key === "Enter" || (event.key === "Tab" && !event.shiftKey))) pick(active);
    else return;
    event.preventDefault();
  };
  return (
    <div className="mail-field">
      <label htmlFor={id}>{label}</label>
      <input
        ref={input}
        id={id}
        role="combobox"
        aria-autocomplete="list"
        aria-expanded={items.length > 0}
        aria-controls={`${id}-list`}
        aria-activedescendant={active && `${id}-list-${items.indexOf(active)}`}
        inputMode="email"
        autoComplete="off"
        spellCheck={false}
        title={joined}
        value={splitAddresses(typed).join(", ") === joined ? typed : joined}
        onKeyDown={handleKey}
        onBlur={() => setQuery("")}
        onChange={({ target: { value, selectionStart } }) => {
          const isInLastEntry = selectionStart === value.length && !/[,;]\s*$/.test(value);
          change(value, (isInLastEntry && splitAddresses(value).at(-1)) || "");
        }}
      />
      {input.current && items.length > 0 && (
        <Completions anchor={input.current} id={`${id}-list`} {...{ label, items, active, pick }} />
      )}
    </div>
  );
}

interface CompletionsProps {
  anchor: Element;
  id: string;
  label: string;
  items: readonly Completion[];
  active: Completion | undefined;
  pick: (item: Completion) => void;
}

function Completions({ anchor, id, label, items, active, pick }: CompletionsProps) {
  return (
    <div
      ref={useFloating(anchor, "top", "start")}
      id={id}
      className="mail-completions ui-floating"
      role="listbox"
      aria-label={t("addressesFor", { field: label })}
    >
      {items.map((item, index) => (
        <button
          key={item.address}
          id={`${id}-${index}`}
          type="button"
          role="option"
          aria-selected={item === active}
          tabIndex={-1}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => pick(item)}
        >
          <span className="truncate">{item.address}</span> <bdi className="truncate muted">{item.name}</bdi>
        </button>
      ))}
    </div>
  );
}
