import { useLoad, useSession } from "../../../../shared/api";
import { Banner, LinkButton } from "../../../../shared/ui";
import { loadSteps } from "./steps";
import { t } from "./texts";

/** Leads to the first open step of the setup, if there is one. */
export function NextStep({ unit }: { unit?: string }) {
  const { permissions } = useSession();
  const step = useLoad((signal) => loadSteps(unit, signal), [unit]).data?.find(({ isDone }) => !isDone);
  if (!step || !permissions.includes(step.permission)) return null;
  const action = (
    <LinkButton to={step.to} size="small">
      {step.title}
    </LinkButton>
  );
  return (
    <Banner flush action={action}>
      {t("next", { about: step.about })}
    </Banner>
  );
}
