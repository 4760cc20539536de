import { api, readList } from "../../../../shared/api";
import type { WebDeployment } from "../../../../shared/api/generated";

export const steps = ["queue", "agent", "widget", "online", "chat"] as const;
export type Step = (typeof steps)[number];

export interface Progress {
  done: readonly Step[];
  /** A deployment, preferably one whose queue has an agent. */
  deployment?: WebDeployment;
  /** The queue to add a member to, if there are agents who can sign in. */
  unstaffedQueue?: string;
  username?: string;
  /** The agents and users that were read. */
  peopleRead?: number;
}

/** The most queues in which an answered chat is looked for. */
const maxQueues = 5;
/** The most members whose presence is read. */
const maxMembers = 10;

async function hasAnsweredChat(queues: string[], signal: AbortSignal): Promise<boolean> {
  for (const queue of [...new Set(queues)].slice(0, maxQueues)) {
    const { items } = await api.get("/conversations", { query: { queue }, signal });
    if (items.some(({ messageCount, segments }) => messageCount && segments.some(({ connectedAt }) => connectedAt)))
      return true;
  }
  return false;
}

/** Derives the finished steps from the installation itself, so that work done by the API or tandemctl counts too. */
export async function readProgress(signal: AbortSignal): Promise<Progress> {
  const deployments = await readList("/web-deployments", signal);
  const lines = await readList("/service-lines", signal);
  const queuesOf = ({ topics }: WebDeployment) =>
    topics.flatMap(({ queue, serviceLine }) => queue ?? lines.find(({ id }) => id === serviceLine)?.queue ?? []);
  if (await hasAnsweredChat(deployments.flatMap(queuesOf), signal)) return { done: steps };

  const [queues, agents, users] = await Promise.all([
    readList("/queues", signal),
    readList("/agents", signal),
    readList("/users", signal),
  ]);
  const chatQueues = queues
    .filter(({ mediaTypes }) => !mediaTypes?.length || mediaTypes.includes("chat") || mediaTypes.includes("message"))
    .map(({ id }) => id);
  const usernames = new Map(users.filter(({ disabled }) => !disabled).map(({ id, username }) => [id, username]));
  const people = agents.filter(({ id }) => usernames.has(id));
  const membersOf = (ids: string[]) => people.filter((agent) => agent.queues.some((id) => ids.includes(id)));
  const deployment = deployments.find((each) => membersOf(queuesOf(each)).length > 0) ?? deployments[0];
  const target = deployment ? queuesOf(deployment) : chatQueues;
  const members = membersOf(target);
  const live = await Promise.all(
    members.slice(0, maxMembers).map(({ id }) => api.get("/agents/{id}", { path: { id }, signal })),
  );
  const isDone: Record<Step, boolean> = {
    queue: chatQueues.length > 0,
    agent: members.length > 0,
    widget: deployment !== undefined,
    online: live.some(({ onQueue }) => onQueue),
    chat: false,
  };
  return {
    done: steps.filter((step) => isDone[step]),
    deployment,
    peopleRead: agents.length + users.length,
    unstaffedQueue: people.length > 0 ? target[0] : undefined,
    username: members[0] && usernames.get(members[0].id),
  };
}
