import { useQueryParameter } from "../../../shared/router";
import { formatTime } from "../../../shared/text";
import { mediumOf, SearchInput, Select } from "../../../shared/ui";
import { mediaTypes, periodStart, type View } from "./filters";
import { statuses } from "./model";
import { t } from "./texts";
import { useQueues } from "./useQueues";

const mediaOptions = mediaTypes.map((id) => ({ id, name: mediumOf(id).label }));
const statusOptions = statuses.map((id) => ({ id, name: t(`status.${id}`) }));

export function FilterBar({ view }: { view: View }) {
  const [search, setSearch] = useQueryParameter("q");
  const queues = useQueues();
  return (
    <div className="live-filters row">
      <Filter parameter="queue" label={t("queue")} unset={t("allQueues")} options={queues} />
      {view !== "agents" && view !== "continuity" && (
        <Filter parameter="mediaType" label={t("mediaType")} unset={t("allMedia")} options={mediaOptions} />
      )}
      {view === "agents" && (
        <Filter parameter="status" label={t("status")} unset={t("allStatuses")} options={statusOptions} />
      )}
      {(view === "wallboard" || view === "agents") && (
        <Filter
          parameter="period"
          label={t("period")}
          unset={t("period.recent", { time: formatTime(periodStart("")) })}
          options={[{ id: "today", name: t("period.today") }]}
        />
      )}
      {view === "agents" && (
        <SearchInput label={t("searchAgents")} value={search} onChange={(event) => setSearch(event.target.value)} />
      )}
    </div>
  );
}

interface FilterProps {
  parameter: string;
  label: string;
  /** The label of the option that removes the parameter. */
  unset: string;
  options: readonly { id: string; name: string }[];
}

function Filter({ parameter, label, unset, options }: FilterProps) {
  const [value, setValue] = useQueryParameter(parameter);
  return (
    <Select aria-label={label} value={value} onChange={(event) => setValue(event.target.value)}>
      <option value="">{unset}</option>
      {value && !options.some(({ id }) => id === value) && <option>{value}</option>}
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </Select>
  );
}
