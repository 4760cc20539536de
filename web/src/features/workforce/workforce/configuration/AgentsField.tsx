import { useContext } from "react";
import type { AgentSummary } from "../../../../shared/api/generated";
import { FormContext, type Listed, nameOf, useValue } from "../../../../shared/editing";
import { useFields } from "../../../../shared/state";
import { Button, Checkbox, FieldGroup, SearchInput, Select } from "../../../../shared/ui";
import { Options } from "../Options";
import { t } from "./texts";
import "./configuration.css";

const mostShown = 150;

interface AgentsFieldProps {
  hint: string;
  among: readonly AgentSummary[];
  queues: readonly Listed[] | undefined;
  /** The other documents of the kind. Their agents cannot be chosen. */
  others: readonly { name: string; agents?: string[] | null }[];
}

/** Chooses the agents at `/agents`, one by one or all that match a search and a queue. */
export function AgentsField({ hint, among, queues = [], others }: AgentsFieldProps) {
  const { value: ids = [], error, readOnly, set } = useValue<string[]>("/agents");
  const { errors } = useContext(FormContext);
  const filter = useFields({ search: "", queue: "", isChosenOnly: readOnly });
  const { search, queue, isChosenOnly } = filter.values;
  const [chosen, known] = [new Set(ids), new Set(among.map(({ id }) => id))];
  const owners = new Map(others.flatMap(({ name, agents }) => (agents ?? []).map((id) => [id, name] as const)));
  const all: AgentSummary[] = [
    ...ids.filter((id) => !known.has(id)).map((id) => ({ id, name: id, queues: [] })),
    ...among,
  ];
  const matches = all.filter(
    ({ id, name, queues }) =>
      name.toLowerCase().includes(search.trim().toLowerCase()) &&
      (!queue || queues.includes(queue)) &&
      (!isChosenOnly || chosen.has(id)),
  );
  const free = matches.map(({ id }) => id).filter((id) => !chosen.has(id) && !owners.has(id));
  const held = matches.map(({ id }) => id).filter((id) => chosen.has(id));
  const remove = (gone: string[]) => set(ids.filter((id) => !gone.includes(id)));
  const problems = ids.flatMap((id, index) => {
    const problem = errors[`/agents/${index}`];
    return problem ? [t("agentProblem", { name: nameOf(among, id), problem })] : [];
  });
  return (
    <FieldGroup
      label={t("selectedCount", { count: ids.length, total: all.length })}
      hint={hint}
      error={error ?? problems[0]}
    >
      <div className="workforce-agent-filters row">
        <SearchInput label={t("searchAgents")} {...filter.bind("search")} />
        <Select aria-label={t("queue")} value={queue} onChange={({ target }) => filter.set("queue", target.value)}>
          <option value="">{t("allQueues")}</option>
          <Options options={queues} />
        </Select>
        <Checkbox label={t("chosenOnly")} checked={isChosenOnly} onChange={(is) => filter.set("isChosenOnly", is)} />
      </div>
      <div className="workforce-agents">
        {matches.slice(0, mostShown).map(({ id, name }) => (
          <Checkbox
            key={id}
            label={name}
            hint={owners.has(id) ? t("takenBy", { name: owners.get(id) ?? "" }) : undefined}
            checked={chosen.has(id)}
            disabled={readOnly || (owners.has(id) && !chosen.has(id))}
            onChange={(checked) => (checked ? set([...ids, id]) : remove([id]))}
          />
        ))}
        {matches.length === 0 && <p className="muted">{t("noAgents")}</p>}
      </div>
      {matches.length > mostShown && <p className="muted">{t("moreAgents", { count: matches.length - mostShown })}</p>}
      {!readOnly && (
        <div className="row">
          <Button size="small" disabled={free.length === 0} onClick={() => set([...ids, ...free])}>
            {t("selectAll", { count: free.length })}
          </Button>
          <Button size="small" disabled={held.length === 0} onClick={() => remove(held)}>
            {t("clearAll", { count: held.length })}
          </Button>
        </div>
      )}
    </FieldGroup>
  );
}
