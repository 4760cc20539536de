import queueIcon from "icons/collection.svg";
import { useEffect, useRef, useState } from "react";
import { api, useLeavers, useLoad } from "../../../../shared/api";
import type { TransferTargets } from "../../../../shared/api/generated";
import { CallPicker } from "../../../../shared/directory";
import { dialable } from "../../../../shared/phone";
import { useDebounced } from "../../../../shared/state";
import { Avatar, Badge, Banner, ErrorState, Icon, type PickItem, PickList, Skeleton } from "../../../../shared/ui";
import { t as callText } from "../call/texts";
import { describeStatus, takesOffers } from "../model/presence";
import { matchesQuery } from "../model/search";
import { t } from "../texts";
import type { Target } from "./commands";

export interface DirectoryItem extends PickItem {
  target: Target | { number: string };
  isReachable: boolean;
  /** A queue in which no other agent on queue could take the conversation. */
  isUnstaffed?: boolean;
}

const refreshMs = 5000;

interface DirectoryProps {
  conversation: string;
  /** A consult needs an agent with free capacity now; a transfer can wait for one. */
  needsRoom: boolean;
  /** Also offers the company's directory, and a typed phone number or extension. */
  takesNumbers: boolean;
  onPick: (item: DirectoryItem) => void;
}

/** The queues and agents that can take a conversation, with their live state. */
export function Directory({ conversation, needsRoom, takesNumbers, onPick }: DirectoryProps) {
  const root = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState("");
  const [unreachable, setUnreachable] = useState<string>();
  const q = useDebounced(query.trim(), 100);
  const targets = useLoad(
    async (signal) => {
      const request = { path: { id: conversation }, query: { q, limit: 50 }, signal };
      return { q, ...(await api.get("/conversations/{id}/transfer-targets", request)) };
    },
    [conversation, q],
    { keepPrevious: true },
  );
  const { data, error, reload } = targets;
  useEffect(() => {
    root.current?.querySelector("input")?.focus();
    const timer = setInterval(reload, refreshMs);
    return () => clearInterval(timer);
  }, [reload]);

  // Until the results for this query arrive, narrow the previous ones, so that Enter never picks a stale row.
  const isCurrent = data?.q === query.trim();
  const leavers = useLeavers();
  const present = data && { ...data, agents: data.agents.filter(({ id }) => !leavers.has(id)) };
  const items = present
    ? listItems(present, needsRoom).filter(({ label }) => isCurrent || matchesQuery(query, label))
    : [];
  const pending = error === undefined ? <Skeleton lines={3} /> : <ErrorState error={error} onRetry={reload} />;
  const list = {
    items,
    onPick: (item: DirectoryItem) => (item.isReachable ? onPick(item) : setUnreachable(item.label)),
    empty: isCurrent ? t("noTargets") : pending,
  };
  const footer = (
    <>
      {data?.more && <p className="muted">{t("moreTargets")}</p>}
      {unreachable && <Banner tone="warning">{t("unreachable", { name: unreachable })}</Banner>}
    </>
  );
  if (takesNumbers) {
    // An agent who takes no offers may still answer their own number.
    const users = items.flatMap(({ target, isReachable }) => (isReachable && "agent" in target ? [target.agent] : []));
    const title = callText("agentsAndQueues");
    return (
      <CallPicker
        query={query}
        onQueryChange={setQuery}
        typedNumber={dialable(query)}
        own={{ ...list, title, searchLabel: callText("searchDirectory"), users, footer }}
        onPick={({ number, ...item }) => onPick({ ...item, target: { number }, isReachable: true })}
      />
    );
  }
  return (
    <div ref={root} className="stack directory">
      <PickList label={t("searchDirectory")} query={query} onQueryChange={setQuery} {...list} />
      {footer}
    </div>
  );
}

/** Agents who take offers come first, then queues, those with agents first, then the other agents. */
function listItems({ queues, agents }: TransferTargets, needsRoom: boolean): DirectoryItem[] {
  const people = agents.map((agent): DirectoryItem => {
    const { label, tone } = describeStatus(agent);
    const isReachable = takesOffers(agent) && (agent.canConsult || !needsRoom);
    const activity = !agent.canConsult ? "atCapacity" : agent.routingStatus === "idle" ? "idle" : "working";
    return {
      id: `agent/${agent.id}`,
      label: agent.name,
      group: t(isReachable ? "agentsOnQueue" : "otherAgents"),
      leading: <Avatar name={agent.name} size="small" status={tone} />,
      trailing: <Badge tone={tone}>{takesOffers(agent) ? t(activity) : label}</Badge>,
      target: { agent: agent.id },
      isReachable,
    };
  });
  const queueItems = queues.map(
    ({ id, name, waiting, agentsOnQueue }): DirectoryItem => ({
      id: `queue/${id}`,
      label: name,
      group: t("queues"),
      leading: (
        <span className="directory-queue">
          <Icon icon={queueIcon} size={12} />
        </span>
      ),
      trailing: (
        <span className="row">
          {agentsOnQueue === 0 && <Badge tone="danger">{t("nobodyOnQueue")}</Badge>}
          {!!agentsOnQueue && <Badge tone="success">{t("countOnQueue", { count: agentsOnQueue })}</Badge>}
          <Badge tone={waiting > 0 ? "warning" : "neutral"}>{t("countWaiting", { count: waiting })}</Badge>
        </span>
      ),
      target: { queue: id },
      isReachable: true,
      isUnstaffed: agentsOnQueue === 0,
    }),
  );
  queueItems.sort((one, other) => Number(one.isUnstaffed) - Number(other.isUnstaffed));
  return [...people.filter((item) => item.isReachable), ...queueItems, ...people.filter((item) => !item.isReachable)];
}
