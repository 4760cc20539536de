import dateIcon from "icons/calendar-event.svg";
import { formatDateTime } from "../../../../shared/text";
import { Button, Checkbox, Field, MultiSelect, Popover, SearchInput } from "../../../../shared/ui";
import { incomplete, riskLabel, risks, TimeInput } from "../../../../shared/workitem";
import { type Named, statusesOf, useDirectory } from "../directory";
import { t } from "../texts";
import { choiceFilters, timeFilters, useParameters } from "./parameters";

const routingStates = ["none", "queued", "alerting", "connected", "held", "parked", "disconnected"] as const;

export function Filters() {
  const { parameters, change } = useParameters();
  const directory = useDirectory();
  const options: Record<(typeof choiceFilters)[number], readonly Named[]> = {
    ...directory,
    status: statusesOf(directory.worktype.filter(({ id }) => parameters.worktype?.split(",").includes(id) ?? true)),
    routingState: routingStates.map((id) => ({ id, name: t(`routing.${id}`) })),
    slaRisk: risks.map((id) => ({ id, name: riskLabel(id) })),
  };
  const times = timeFilters.flatMap((name) => {
    const time = Date.parse(parameters[name] ?? "");
    return time ? [`${t(name)} ${formatDateTime(time)}`] : [];
  });
  return (
    <fieldset className="tasks-toolbar row" aria-label={t("filters")}>
      {choiceFilters.map((name) => (
        <MultiSelect
          key={name}
          label={t(name)}
          options={options[name].map(({ id, name }) => ({ id, label: name }))}
          selected={parameters[name]?.split(",") ?? []}
          onChange={(ids) => change({ [name]: ids.join() })}
        />
      ))}
      <Popover
        label={t("dates")}
        trigger={(attributes) => (
          <Button className="ui-multi-select" icon={dateIcon} data-active={times.length > 0} {...attributes}>
            <span className="truncate">{times[0] ?? t("dates")}</span>
            {times.length > 1 && ` +${times.length - 1}`}
          </Button>
        )}
      >
        {() =>
          timeFilters.map((name) => (
            <Field key={name} label={t(name)}>
              <TimeInput
                value={parameters[name] ?? ""}
                onChange={(time) => change({ [name]: time === incomplete ? "" : time })}
              />
            </Field>
          ))
        }
      </Popover>
      <SearchInput
        label={t("externalTag")}
        maxLength={255}
        value={parameters.externalTag ?? ""}
        onChange={({ target }) => change({ externalTag: target.value })}
      />
      <Checkbox
        label={t("unassignedOnly")}
        checked={parameters.unassigned === "true"}
        onChange={(isOn) => change({ unassigned: isOn ? "true" : "" })}
      />
    </fieldset>
  );
}
