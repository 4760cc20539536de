import { useEffect, useState } from "react";
import type { ListeningOption } from "../../../shared/api/generated";
import { channelOf } from "../../../shared/channels";
import { useDebounced, useLatest } from "../../../shared/state";
import { Button, MultiSelect, PeriodPicker, SearchInput, Select, TimeZoneSelect } from "../../../shared/ui";
import { t } from "./texts";
import { contentTypes, noFilters, platforms, sentiments, type View } from "./view";

export function Filters({ view, topics }: { view: View; topics: readonly ListeningOption[] }) {
  const { filter, timeZone, change } = view;
  const lists = [
    ["topics", topics.map(({ id, name }) => ({ id, label: name }))],
    ["platforms", platforms.map((id) => ({ id, label: channelOf(id).label }))],
    ["sentiments", sentiments.map((id) => ({ id, label: t(id) }))],
    ["contentTypes", contentTypes.map((id) => ({ id, label: t(`content.${id}`) }))],
  ] as const;
  return (
    <div className="listening-bar row">
      <PeriodPicker value={view.period} timeZone={timeZone} onChange={(period) => change({ period })} />
      <Select
        aria-label={t("interval")}
        value={view.interval}
        onChange={({ target }) => change({ interval: target.value })}
      >
        {view.intervals.map((id) => (
          <option key={id} value={id}>
            {t(`interval.${id}`)}
          </option>
        ))}
      </Select>
      <TimeZoneSelect value={timeZone} onChange={(zone) => change({ timeZone: zone })} />
      {lists.map(([name, options]) => (
        <MultiSelect
          key={name}
          label={t(name)}
          options={options}
          selected={filter[name]}
          onChange={(ids) => change({ [name]: ids.join() })}
        />
      ))}
      <Search value={filter.text} onChange={(text) => change({ text })} />
      {view.isFiltered && (
        <Button variant="ghost" onClick={() => change(noFilters)}>
          {t("clearFilters")}
        </Button>
      )}
    </div>
  );
}

function Search({ value, onChange }: { value: string; onChange: (text: string) => void }) {
  const [typed, setTyped] = useState(value);
  const settled = useDebounced(typed, 300);
  const apply = useLatest((text: string) => {
    if (text !== value) onChange(text);
  });
  useEffect(() => setTyped(value), [value]);
  useEffect(() => apply(settled), [apply, settled]);
  return <SearchInput label={t("search")} value={typed} onChange={({ target }) => setTyped(target.value)} />;
}
