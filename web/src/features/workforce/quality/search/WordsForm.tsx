import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { type FormEvent, useState } from "react";
import { Button, IconButton, SearchInput, Select } from "../../../../shared/ui";
import { matches, speakers, type Words } from "./address";
import { t } from "./texts";

const mostRows = 5;
const blank: Words = { text: "", match: "exact", speaker: "anyone" };

/** The conditions on words, all of which must apply. */
export function WordsForm({ words, onSearch }: { words: Words[]; onSearch: (rows: Words[]) => void }) {
  const address = JSON.stringify(words);
  const [draft, setDraft] = useState({ address, rows: words });
  if (draft.address !== address) setDraft({ address, rows: words });
  const rows = draft.rows.length > 0 ? draft.rows : [blank];
  const setRows = (changed: Words[]) => setDraft({ address, rows: changed });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSearch(rows);
  };
  const row = (own: Words, index: number) => {
    const change = (fields: Partial<Record<keyof Words, string>>) =>
      setRows(rows.map((each, at) => (at === index ? ({ ...own, ...fields } as Words) : each)));
    return (
      <div key={index} className="row">
        <SearchInput
          label={t("words")}
          placeholder={t("wordsHint")}
          value={own.text}
          onChange={({ target }) => change({ text: target.value })}
        />
        <Select aria-label={t("match")} value={own.match} onChange={({ target }) => change({ match: target.value })}>
          {matches.map((match) => (
            <option key={match} value={match}>
              {t(`match.${match}`)}
            </option>
          ))}
        </Select>
        <Select
          aria-label={t("speaker")}
          value={own.speaker}
          onChange={({ target }) => change({ speaker: target.value })}
        >
          {speakers.map((speaker) => (
            <option key={speaker} value={speaker}>
              {t(`speaker.${speaker}`)}
            </option>
          ))}
        </Select>
        {rows.length > 1 && (
          <IconButton
            icon={removeIcon}
            label={t("removeWords")}
            onClick={() => setRows(rows.filter((_, at) => at !== index))}
          />
        )}
      </div>
    );
  };
  return (
    <form className="quality-words" onSubmit={submit}>
      <div>{rows.map(row)}</div>
      <IconButton
        icon={addIcon}
        label={t("addWords")}
        disabled={rows.length >= mostRows}
        onClick={() => setRows([...rows, blank])}
      />
      <Button type="submit" variant="primary">
        {t("search")}
      </Button>
    </form>
  );
}
