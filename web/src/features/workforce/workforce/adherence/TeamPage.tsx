import teamIcon from "icons/people.svg";
import type { ComponentType, ReactNode } from "react";
import { useLoad } from "../../../../shared/api";
import type { BusinessUnit, ManagementUnit } from "../../../../shared/api/generated";
import { readAll } from "../../../../shared/editing";
import { navigate, usePath, useQueryParameter, withSearch } from "../../../../shared/router";
import { EmptyState, WhenLoaded } from "../../../../shared/ui";
import { Chooser } from "../filters";
import { UnitPage } from "../unit";
import { t } from "./texts";

export interface TeamProps {
  team: ManagementUnit;
  timeZone: string;
  /** The first of the page's filters. */
  chooser: ReactNode;
}

/** A page about the management unit in `?team=`, or else the business unit's first. */
export function TeamPage({ title, Content }: { title: string; Content: ComponentType<TeamProps> }) {
  return <UnitPage title={title}>{(unit) => <Team unit={unit} Content={Content} />}</UnitPage>;
}

function Team({ unit, Content }: { unit: BusinessUnit; Content: ComponentType<TeamProps> }) {
  const path = usePath();
  const [named] = useQueryParameter("team");
  const [period] = useQueryParameter("period");
  const loaded = useLoad((signal) => readAll<ManagementUnit>("management-units", signal), []);
  const choose = (team: string) => navigate(withSearch(path, { unit: unit.id, team, period }), { replace: true });
  const content = (all: ManagementUnit[]) => {
    const teams = all.filter(({ businessUnit }) => businessUnit === unit.id);
    const team = teams.find(({ id }) => id === named) ?? teams[0];
    if (!team) return <EmptyState icon={teamIcon} title={t("noTeams")} description={t("noTeamsAbout")} />;
    const chooser = <Chooser label={t("managementUnit")} items={teams} value={team.id} onChange={choose} />;
    return <Content team={team} timeZone={unit.timeZone ?? "UTC"} chooser={chooser} />;
  };
  return <WhenLoaded result={loaded}>{content}</WhenLoaded>;
}
