import bracesIcon from "icons/braces.svg";
import { type KeyboardEvent, useContext, useEffect, useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { IconButton, TextArea } from "../../../../shared/ui";
import { t } from "../texts";
import { completions, isInBraces } from "./completion";
import { FormContext } from "./context";

interface VariableInputProps {
  value: string;
  kind: "message" | "template" | "expression";
  placeholder?: string;
  onChange: (text: string) => void;
}

/** A template or an expression, with the flow's variables suggested at the caret. */
export function VariableInput({ value, kind, placeholder, onChange }: VariableInputProps) {
  const id = useId();
  const { ref, options, active, choose, open, handlers } = useSuggestions({ value, kind, onChange });
  const activeId = options.length > 0 ? id + active : undefined;
  useEffect(() => {
    if (activeId) document.getElementById(activeId)?.scrollIntoView({ block: "nearest" });
  }, [activeId]);
  return (
    <div className="flows-variable-input" data-kind={kind}>
      <TextArea
        ref={ref}
        value={value}
        rows={kind === "message" ? 3 : 1}
        placeholder={placeholder}
        dir="auto"
        spellCheck={kind === "message"}
        aria-autocomplete="list"
        aria-controls={id}
        aria-activedescendant={activeId}
        {...handlers}
      />
      <IconButton size="small" icon={bracesIcon} label={t("insertVariable")} tabIndex={-1} onClick={open} />
      <div
        id={id}
        className="ui-floating"
        role="listbox"
        aria-label={t("variables")}
        tabIndex={-1}
        hidden={!activeId}
        onMouseDown={(event) => event.preventDefault()}
      >
        {options.map((option, index) => (
          <button
            key={option.variable}
            id={id + index}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            onClick={() => choose(option)}
          >
            {option.variable}
          </button>
        ))}
      </div>
    </div>
  );
}

function useSuggestions({ value, kind, onChange }: VariableInputProps) {
  const { variables = [] } = useContext(FormContext);
  const ref = useRef<HTMLTextAreaElement>(null);
  const [{ caret, active = 0 }, setList] = useState<{ caret?: number; active?: number }>({});
  const options = caret === undefined ? [] : completions(value, caret, kind !== "expression", variables);
  const close = () => setList({});
  const choose = ({ text, caret }: { text: string; caret: number }) => {
    flushSync(() => onChange(text));
    ref.current?.focus();
    ref.current?.setSelectionRange(caret, caret);
    close();
  };
  const open = () => {
    const before = value.slice(0, ref.current?.selectionStart);
    const start = kind === "expression" || isInBraces(before) ? before : `${before}{{`;
    choose({ text: start + value.slice(before.length), caret: start.length });
    setList({ caret: start.length });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const option = options[active];
    const step = { ArrowDown: 1, ArrowUp: options.length - 1 }[event.key];
    if (option && step !== undefined) setList({ caret, active: (active + step) % options.length });
    else if (option && event.key === "Enter") choose(option);
    else if (event.key !== "Enter" || kind === "message") return close();
    event.preventDefault();
  };
  const type = ({ target }: { target: HTMLTextAreaElement }) => {
    onChange(target.value);
    setList({ caret: target.selectionStart });
  };
  return { ref, options, active, choose, open, handlers: { onKeyDown, onChange: type, onBlur: close, onClick: close } };
}
