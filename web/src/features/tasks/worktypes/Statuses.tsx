import { useRef } from "react";
import type { WorktypeStatus as Status } from "../../../shared/api/generated";
import { Rows, SelectField, useValue } from "../../../shared/editing";
import { formatList } from "../../../shared/text";
import { Badge, Banner, Checkbox, Field, Input, Section } from "../../../shared/ui";
import { statusTones } from "../../../shared/workitem";
import { t } from "./texts";

export const categories = (Object.keys(statusTones) as Status["category"][]).map(
  (id) => [id, t(`category.${id}`)] as const,
);

const allows = (from: Status, to: Status) =>
  from !== to && from.category !== "closed" && (from.next?.includes(to.name) ?? true);

function unreachable(statuses: Status[]): string[] {
  const reached = new Set(statuses.filter(({ category }) => category === "open").slice(0, 1));
  // A set's iterator also visits the elements that are added meanwhile.
  for (const from of reached) for (const to of statuses) if (allows(from, to)) reached.add(to);
  return statuses.filter((status) => !reached.has(status)).map(({ name }) => name);
}

export function Statuses() {
  const { value: statuses = [], set } = useValue<Status[]>("/statuses");
  const dropRemoved = (rows: object[]) => {
    const remaining = rows as Status[];
    const names = new Set(remaining.map(({ name }) => name));
    set(remaining.map((status) => ({ ...status, next: status.next?.filter((name) => names.has(name)) })));
  };
  const blank = { name: t("statusNumber", { number: statuses.length + 1 }), category: "inProgress" };
  const isolated = unreachable(statuses);
  return (
    <Section title={t("statuses")} description={t("statusesAbout")}>
      <Rows at="/statuses" noun={t("status")} blank={blank} ordered onRemove={dropRemoved}>
        {(at) => (
          <>
            <StatusName at={at} />
            <SelectField at={`${at}/category`} label={t("category")} options={categories} hideLabel />
          </>
        )}
      </Rows>
      <Transitions />
      {isolated.length > 0 && <Banner tone="warning">{t("unreachable", { names: formatList(isolated) })}</Banner>}
    </Section>
  );
}

/** Renames a status, also in the transitions that lead to it. */
function StatusName({ at }: { at: string }) {
  const { value: statuses = [], readOnly, set } = useValue<Status[]>("/statuses");
  const { value: status, errorWithin } = useValue<Status>(at);
  // Every keystroke starts from the list as it was before, because a half-typed name can equal another status.
  const typing = useRef<{ before: Status[]; after: Status[] }>();
  const rename = (name: string) => {
    const before = typing.current?.after === statuses ? typing.current.before : statuses;
    const own = status && before[statuses.indexOf(status)];
    const after = before.map((each) => ({
      ...each,
      name: each === own ? name : each.name,
      next: each.next?.map((target) => (target === own?.name ? name : target)),
    }));
    typing.current = { before, after };
    set(after);
  };
  return (
    <Field label={t("name")} error={errorWithin} hideLabel>
      <Input
        value={status?.name}
        readOnly={readOnly}
        autoComplete="off"
        onChange={({ target }) => rename(target.value)}
      />
    </Field>
  );
}

function Transitions() {
  const { value: statuses = [], readOnly, set } = useValue<Status[]>("/statuses");
  const numbered = [...statuses.entries()];
  const toggle = (from: Status, to: Status, isAllowed: boolean) => {
    const targets = statuses.filter((each) => (each === to ? isAllowed : allows(from, each)));
    const next = targets.length === statuses.length - 1 ? undefined : targets.map(({ name }) => name);
    set(statuses.map((each) => (each === from ? { ...each, next } : each)));
  };
  const badge = ({ name, category }: Status) => <Badge tone={statusTones[category]}>{name || "–"}</Badge>;
  return (
    <div className="worktypes-transitions" tabIndex={readOnly ? 0 : undefined}>
      <table>
        <caption>{t("transitions")}</caption>
        <thead>
          <tr>
            <th scope="col" className="muted">
              {t("fromTo")}
            </th>
            {numbered.map(([column, to]) => (
              <th key={column} scope="col">
                {badge(to)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {numbered
            .filter(([, from]) => from.category !== "closed")
            .map(([row, from]) => (
              <tr key={row}>
                <th scope="row">{badge(from)}</th>
                {numbered.map(([column, to]) => (
                  <td key={column}>
                    {from !== to && (
                      <Checkbox
                        label={t("transition", { from: from.name, to: to.name })}
                        hideLabel
                        checked={allows(from, to)}
                        disabled={readOnly}
                        onChange={(isAllowed) => toggle(from, to, isAllowed)}
                      />
                    )}
                  </td>
                ))}
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}
