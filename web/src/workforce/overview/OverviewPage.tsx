import { t } from "../texts";
import { UnitPage } from "../unit";

export function OverviewPage() {
  return <UnitPage title={t("overview")}>{({ timeZone }) => <p>{timeZone}</p>}</UnitPage>;
}
