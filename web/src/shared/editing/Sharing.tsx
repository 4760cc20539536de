import { useList, useSession } from "../api";
import { FieldGroup, MultiSelect, Switch } from "../ui";
import { t } from "./texts";

interface SharingProps {
  label: string;
  hint: string;
  divisions: string[];
  onChange: (divisions: string[]) => void;
}

/** Chooses the divisions with which a saved view or dashboard is shared. */
export function Sharing({ label, hint, divisions, onChange }: SharingProps) {
  const session = useSession();
  const seesAll = session.clusterRoles.includes("admin") || session.divisions.includes("*");
  const own = seesAll ? ["*"] : session.divisions;
  const queues = useList("/queues", { isNeeded: seesAll });
  const known = new Set([...own, ...(queues.data ?? []).flatMap(({ division }) => division ?? [])]);
  // "All divisions" and single divisions exclude each other.
  const choose = (chosen: string[]) => onChange(chosen.at(-1) === "*" ? ["*"] : chosen.filter((id) => id !== "*"));
  return (
    <FieldGroup label={t("sharing")}>
      <Switch label={label} hint={hint} checked={divisions.length > 0} onChange={(isOn) => onChange(isOn ? own : [])} />
      {known.size > 1 && (
        <MultiSelect
          label={t("divisions")}
          options={[...known].map((id) => ({ id, label: id === "*" ? t("everyDivision") : id }))}
          selected={divisions}
          onChange={choose}
        />
      )}
    </FieldGroup>
  );
}
