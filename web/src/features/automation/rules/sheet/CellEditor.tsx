import { type ClipboardEvent, type KeyboardEvent, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import { useFloating } from "../../../../shared/ui";
import type { Choice } from "../model";
import type { SheetColumn } from "./column";
import { t } from "./texts";

const maxChoices = 50;
const verbatim = { autoComplete: "off", autoCapitalize: "off", spellCheck: false };

interface CellEditorProps {
  column: SheetColumn;
  value: string;
  /** The character that started the edit. It replaces the value, and the arrow keys then leave the cell. */
  typed: string | undefined;
  /** `text` is undefined if the edit was cancelled, and `key` if the mouse ended it. */
  onClose: (text: string | undefined, key?: KeyboardEvent) => void;
  onPasteCells: (text: string) => void;
}

export function CellEditor({ column, value, typed, onClose, onPasteCells }: CellEditorProps) {
  const id = useId();
  const [input, setInput] = useState<HTMLInputElement | null>(null);
  const [{ edited, chosen }, setState] = useState<{ edited?: string; chosen?: number }>({ edited: typed });
  useLayoutEffect(() => input?.focus(), [input]);
  const text = edited ?? value;
  const { choices, best, complete } = completions(column, edited ?? "");
  const current = chosen ?? best;

  const close = useOnce(onClose);
  const handleKey = (event: KeyboardEvent) => {
    // Undo belongs to the text while it is being edited.
    event.stopPropagation();
    const { key } = event;
    const step = { ArrowDown: 1, ArrowUp: -1 }[key];
    const choice = choices[current];
    if (step && choices.length > 0) setState({ edited, chosen: choices[current + step] ? current + step : -1 });
    else if (key === "Escape") close(undefined);
    else if (key === "Enter" || key === "Tab" || (typed !== undefined && key.startsWith("Arrow")))
      close(choice ? complete(choice) : text, event);
    else return;
    event.preventDefault();
  };
  const handlePaste = (event: ClipboardEvent) => {
    const pasted = event.clipboardData.getData("text/plain");
    if (!/[\t\n]/.test(pasted.trimEnd())) return;
    event.preventDefault();
    event.stopPropagation();
    close(undefined);
    onPasteCells(pasted);
  };
  return (
    <>
      <input
        ref={setInput}
        role="combobox"
        aria-label={column.name}
        aria-expanded={choices.length > 0}
        aria-controls={id}
        aria-activedescendant={choices[current] && id + current}
        {...verbatim}
        value={text}
        onChange={(event) => setState({ edited: event.target.value })}
        onKeyDown={handleKey}
        onPaste={handlePaste}
        onBlur={() => close(text)}
      />
      {input && choices.length > 0 && (
        <Choices
          id={id}
          anchor={input}
          choices={choices}
          current={current}
          onPick={(choice) => close(complete(choice))}
        />
      )}
    </>
  );
}

/** Finds the choices for the value being typed, which in a list is the last one. `best` is -1 unless one starts so. */
function completions({ choices: all = [], takesSeveral }: SheetColumn, text: string) {
  const head = takesSeveral ? (/^(.*,|not\(|!=)\s*/.exec(text)?.[0] ?? "") : "";
  const typed = text.slice(head.length).trim();
  const query = typed.toLowerCase();
  const rank = ({ value, label = "" }: Choice) => {
    const names = [value.toLowerCase(), label.toLowerCase()];
    return [value === typed, names.some((name) => name.startsWith(query)), names.join(" ").includes(query)].indexOf(
      true,
    );
  };
  const choices = all
    .filter((choice) => query !== "-" && rank(choice) >= 0)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, maxChoices);
  const complete = ({ value }: Choice) =>
    head +
    (/^(?!null$)[\p{L}\d][\p{L}\d_ .-]*$/u.test(value) ? value : JSON.stringify(value)) +
    (head.startsWith("not(") ? ")" : "");
  return { choices, complete, best: query && choices[0] && rank(choices[0]) < 2 ? 0 : -1 };
}

interface ChoicesProps {
  id: string;
  anchor: Element;
  choices: Choice[];
  current: number;
  onPick: (choice: Choice) => void;
}

function Choices({ id, anchor, choices, current, onPick }: ChoicesProps) {
  const ref = useFloating(anchor, "bottom", "start");
  useEffect(() => {
    document.getElementById(id + current)?.scrollIntoView({ block: "nearest" });
  }, [id, current]);
  return (
    <div
      ref={ref}
      id={id}
      className="rules-choices ui-menu ui-floating"
      role="listbox"
      aria-label={t("choices")}
      onMouseDown={(event) => event.preventDefault()}
    >
      {choices.map((choice, index) => (
        <button
          key={choice.value}
          id={id + index}
          type="button"
          className="ui-menu-item"
          role="option"
          aria-selected={index === current}
          tabIndex={-1}
          onClick={() => onPick(choice)}
        >
          <span className="ui-menu-label truncate">{choice.label ?? choice.value}</span>
          {choice.label && <small className="truncate">{choice.value}</small>}
        </button>
      ))}
    </div>
  );
}

/** Closing moves the focus, and the resulting blur must not close the editor a second time. */
function useOnce(onClose: CellEditorProps["onClose"]) {
  const isClosed = useRef(false);
  const close: typeof onClose = (result, key) => {
    if (isClosed.current) return;
    isClosed.current = true;
    onClose(result, key);
  };
  return close;
}
