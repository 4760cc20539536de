import { type Listed, ReferencesField, WordsField } from "../../../shared/editing";
import { FieldGroup } from "../../../shared/ui";
import { t } from "./texts";

export const staffKinds = ["queues", "groups", "skills", "agents"] as const;

export type StaffLists = Partial<Record<(typeof staffKinds)[number], Listed[]>>;

/** Edits a rule that selects agents. */
export function RuleFields({ at, lists }: { at: string; lists: StaffLists }) {
  return (
    <div className="activity-rule">
      {(["include", "exclude"] as const).map((side) => (
        <FieldGroup key={side} label={t(side)} hint={t(`${side}Hint`)}>
          <div className="stack">
            {staffKinds.map((kind) => (
              <ReferencesField key={kind} at={`${at}/${side}/${kind}`} label={t(`rule.${kind}`)} among={lists[kind]} />
            ))}
            <WordsField at={`${at}/${side}/divisions`} label={t("rule.divisions")} hint={t("divisionsHint")} />
          </div>
        </FieldGroup>
      ))}
    </div>
  );
}
