import { useState } from "react";
import { readAllowed, useLoad, useSession } from "../../../shared/api";
import { channelIds, channelOf } from "../../../shared/channels";
import type { SearchParameters } from "../../../shared/router";
import {
  Button,
  Checkbox,
  ErrorState,
  MultiSelect,
  mediumOf,
  PeriodPicker,
  type SelectOption,
  Skeleton,
} from "../../../shared/ui";
import { t } from "./texts";

interface FilterProps {
  /** The parameters of the page's URL. */
  values: SearchParameters;
  onChange: (changes: SearchParameters) => void;
}

/** `customer` has no control, and serves links from elsewhere. */
export const filterNames = ["label", "mediaType", "channel", "state", "queue", "agent", "customer", "period"] as const;

const media = ["chat", "email", "message", "social", "voice", "callback"].map((id) => ({ id, ...mediumOf(id) }));
const channels = channelIds.map((id) => ({ id, ...channelOf(id) }));
const states = (["open", "parked", "snoozed", "ended"] as const).map((id) => ({ id, label: t(`state.${id}`) }));

export function SearchFilters({ values, onChange }: FilterProps) {
  const { user, permissions, clusterRoles } = useSession();
  const bind = (name: "label" | "mediaType" | "channel" | "state" | "queue") => ({
    label: t(name),
    selected: values[name]?.split(",") ?? [],
    onChange: (ids: string[]) => onChange({ [name]: ids.join(",") }),
  });
  return (
    <fieldset className="search-filters" aria-label={t("filters")}>
      <PeriodPicker
        value={values.period ?? ""}
        placeholder={t("anyTime")}
        onChange={(period) => onChange({ period })}
      />
      <ListFilter route="/labels" {...bind("label")} />
      <MultiSelect options={media} {...bind("mediaType")} />
      <MultiSelect options={channels} {...bind("channel")} />
      <MultiSelect options={states} {...bind("state")} />
      {clusterRoles.some((role) => role === "admin" || role === "supervisor") && (
        <ListFilter route="/queues" {...bind("queue")} />
      )}
      {permissions.includes("desktop.use") && (
        <Checkbox
          label={t("mine")}
          checked={values.agent === user.id}
          onChange={(isChecked) => onChange({ agent: isChecked ? user.id : undefined })}
        />
      )}
      {filterNames.some((name) => values[name]) && (
        <Button variant="ghost" onClick={() => onChange(Object.fromEntries(filterNames.map((name) => [name, ""])))}>
          {t("clearFilters")}
        </Button>
      )}
    </fieldset>
  );
}

interface ListFilterProps {
  route: "/labels" | "/queues";
  label: string;
  selected: string[];
  onChange: (ids: string[]) => void;
}

/** Loads its options when it is first used. */
function ListFilter({ route, ...select }: ListFilterProps) {
  const [wasOpened, setOpened] = useState(false);
  const isUsed = wasOpened || select.selected.length > 0;
  const { data, loading, error, reload } = useLoad(
    async (signal): Promise<SelectOption[]> =>
      (isUsed ? await readAllowed(route, signal) : [])
        .map(({ id, name }) => ({ id, label: name }))
        .sort((a, b) => a.label.localeCompare(b.label)),
    [route, isUsed],
  );
  return (
    <MultiSelect
      {...select}
      options={data ?? []}
      onOpen={() => setOpened(true)}
      placeholder={loading ? <Skeleton /> : error !== undefined && <ErrorState error={error} onRetry={reload} />}
    />
  );
}
