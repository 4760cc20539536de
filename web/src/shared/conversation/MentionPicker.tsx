import { type RefObject, useEffect, useId, useState } from "react";
import { flushSync } from "react-dom";
import { api, useLoad, useSession } from "../api";
import type { MentionChoice } from "../api/generated";
import { useDebounced, useLatest } from "../state";
import { containsTyped } from "../text";
import { Avatar, useFloating } from "../ui";
import { mentionAt } from "./mentionAt";
import { t } from "./texts";
import "./MentionPicker.css";

interface MentionPickerProps {
  conversation: string;
  /** The text area of the note, which must be mounted as long as the picker is. */
  field: RefObject<HTMLTextAreaElement>;
  text: string;
  onChange: (text: string) => void;
}

/** Completes the name of a colleague after `@`. The server finds the mentions in the text, so a draft needs no more. */
export function MentionPicker({ conversation, field, text, onChange }: MentionPickerProps) {
  const mayMention = useSession().permissions.includes("conversations.share");
  const cursor = useCursor(field);
  const [finished, setFinished] = useState<number>();
  const mention = mayMention && cursor !== undefined ? mentionAt(text, cursor) : undefined;
  if (finished !== undefined && text[finished] !== "@") setFinished(undefined);
  if (!mention || mention.start === finished || !field.current) return null;
  const element = field.current;
  const pick = ({ handle }: MentionChoice) => {
    const before = `${text.slice(0, mention.start)}@${handle} `;
    flushSync(() => {
      setFinished(mention.start);
      onChange(before + text.slice(cursor).replace(/^ /, ""));
    });
    element.setSelectionRange(before.length, before.length);
  };
  return (
    <Search
      conversation={conversation}
      query={mention.query}
      field={element}
      onPick={pick}
      onCancel={() => setFinished(mention.start)}
    />
  );
}

/** Returns undefined while the field lacks the focus. */
function useCursor(field: RefObject<HTMLTextAreaElement>): number | undefined {
  const [cursor, setCursor] = useState<number>();
  useEffect(() => {
    const update = () => {
      const element = field.current;
      setCursor(element && document.activeElement === element ? element.selectionEnd : undefined);
    };
    // On the document, these run after React has seen the input. A render before that would undo the key press.
    const types = ["input", "keyup", "click", "focusin", "focusout"];
    for (const type of types) document.addEventListener(type, update);
    return () => {
      for (const type of types) document.removeEventListener(type, update);
    };
  }, [field]);
  return cursor;
}

interface ChoicesProps {
  field: HTMLTextAreaElement;
  onPick: (choice: MentionChoice) => void;
  onCancel: () => void;
}

function Search({ conversation: id, query, ...props }: ChoicesProps & { conversation: string; query: string }) {
  const q = useDebounced(query, 80);
  const { data } = useLoad(
    async (signal) => ({
      q,
      ...(await api.get("/conversations/{id}/mention-choices", { path: { id }, query: { q }, signal })),
    }),
    [id, q],
    { keepPrevious: true },
  );
  // Until the results for this query arrive, narrow the previous ones, so that Enter never picks a stale row.
  const items = data?.items.filter(({ name }) => data.q === query || containsTyped(name, query));
  return items?.length ? <Choices items={items} {...props} /> : null;
}

function Choices({ items, field, onPick, onCancel }: ChoicesProps & { items: MentionChoice[] }) {
  const id = useId();
  const ref = useFloating(field, "top", "start");
  const [chosen, setChosen] = useState<string>();
  const index = Math.max(
    0,
    items.findIndex((item) => item.id === chosen),
  );
  const handleKey = useLatest((event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const current = items[index];
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    if (step) setChosen(items.at((index + step) % items.length)?.id);
    else if ((event.key === "Enter" || event.key === "Tab") && current) onPick(current);
    else if (event.key === "Escape") onCancel();
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
  useEffect(() => {
    const attributes = { "aria-autocomplete": "list", "aria-controls": id, "aria-activedescendant": id + index };
    for (const [name, value] of Object.entries(attributes)) field.setAttribute(name, value);
    field.addEventListener("keydown", handleKey);
    return () => {
      for (const name of Object.keys(attributes)) field.removeAttribute(name);
      field.removeEventListener("keydown", handleKey);
    };
  }, [field, id, index, handleKey]);
  return (
    <div ref={ref} id={id} className="mention-picker ui-floating" role="listbox" aria-label={t("colleagues")}>
      {items.map((item, position) => (
        <button
          key={item.id}
          id={id + position}
          type="button"
          role="option"
          tabIndex={-1}
          aria-selected={position === index}
          onMouseDown={(event) => event.preventDefault()}
          onMouseMove={() => setChosen(item.id)}
          onClick={() => onPick(item)}
        >
          <Avatar name={item.name} size="small" />
          <span className="truncate">{item.name}</span>
          {item.handle !== item.name && <span className="muted truncate">@{item.handle}</span>}
        </button>
      ))}
    </div>
  );
}
