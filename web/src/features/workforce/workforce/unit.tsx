import unitIcon from "icons/buildings.svg";
import { type ReactNode, useEffect, useMemo } from "react";
import { useLoad, useSession } from "../../../shared/api";
import type { BusinessUnit } from "../../../shared/api/generated";
import { readAll } from "../../../shared/editing";
import { navigate, usePath, useQueryParameter, withSearch } from "../../../shared/router";
import { SavedValues } from "../../../shared/state";
import { EmptyState, LinkButton, Page, Select, WhenLoaded } from "../../../shared/ui";
import { Options } from "./Options";
import { t } from "./texts";

interface UnitPageProps {
  title: string;
  /** Controls in the header, after the chooser. */
  actions?: (unit: BusinessUnit) => ReactNode;
  /** Replaces the message for a user who has no business unit. */
  withoutUnit?: ReactNode;
  children: (unit: BusinessUnit) => ReactNode;
}

/** A page about one business unit: the one in `?unit=`, or else the last one shown, or else the first. */
export function UnitPage({ title, actions, withoutUnit, children }: UnitPageProps) {
  const path = usePath();
  const user = useSession().user.id;
  const saved = useMemo(() => new SavedValues<string>(user, "workforce"), [user]);
  const [named, setNamed] = useQueryParameter("unit");
  const loaded = useLoad((signal) => readAll<BusinessUnit>("business-units", signal), []);
  const units = loaded.data ?? [];
  const find = (id?: string) => units.find((each) => each.id === id);
  const unit = find(named) ?? find(saved.readAll().get("unit")) ?? units[0];
  useEffect(() => {
    if (!unit) return;
    saved.write("unit", unit.id);
    if (unit.id !== named) setNamed(unit.id);
  });

  // The other parameters name parts of the previous unit.
  const choose = (id: string) => navigate(withSearch(path, { unit: id }), { replace: true });
  const controls = unit && (
    <>
      <Select aria-label={t("businessUnit")} value={unit.id} onChange={({ target }) => choose(target.value)}>
        <Options options={units} />
      </Select>
      {actions?.(unit)}
    </>
  );
  return (
    <Page key={unit?.id} title={title} actions={controls}>
      <WhenLoaded result={loaded}>{() => (unit ? children(unit) : (withoutUnit ?? <NoUnit />))}</WhenLoaded>
    </Page>
  );
}

function NoUnit() {
  const action = <LinkButton to="/workforce">{t("openOverview")}</LinkButton>;
  return <EmptyState icon={unitIcon} title={t("noUnit")} description={t("noUnitAbout")} action={action} />;
}
