import { api, useLoad } from "../../../../shared/api";
import type { BusinessUnit, ManagementUnit, UnitOverview } from "../../../../shared/api/generated";
import { readAll } from "../../../../shared/editing";
import { useQueryParameter } from "../../../../shared/router";
import { Select } from "../../../../shared/ui";
import { Options } from "../Options";
import "./requests.css";

/** A management unit, with its business unit. */
export interface Team extends ManagementUnit {
  business?: BusinessUnit;
}

/** Loads all management units that the user may see, so that no request waits unseen in another business unit. */
export function useTeams() {
  return useLoad(async (signal): Promise<Team[]> => {
    const [teams, units] = await Promise.all([
      readAll<ManagementUnit>("management-units", signal),
      readAll<BusinessUnit>("business-units", signal),
    ]);
    return teams.map((team) => ({ ...team, business: units.find(({ id }) => id === team.businessUnit) }));
  }, []);
}

/** Loads a management unit's agents, its codes for time off, and its present day. */
export function useTeamOverview(team: Team | undefined) {
  return useLoad(
    async (signal): Promise<UnitOverview | undefined> => {
      if (!team) return undefined;
      const all = await api.get("/business-units/{id}/overview", { path: { id: team.businessUnit }, signal });
      return {
        ...all,
        agents: all.agents.filter(({ managementUnit }) => managementUnit === team.id),
        activities: all.activities.filter(({ category }) => category === "timeOff"),
      };
    },
    [team?.id],
  );
}

interface FilterProps {
  /** The query parameter that holds the choice. */
  name: string;
  label: string;
  all: string;
  options: readonly { id: string; name: string }[];
}

export function Filter({ name, label, all, options }: FilterProps) {
  const [value, setValue] = useQueryParameter(name);
  return (
    <Select aria-label={label} value={value} onChange={({ target }) => setValue(target.value)}>
      <option value="">{all}</option>
      <Options options={options} />
    </Select>
  );
}
