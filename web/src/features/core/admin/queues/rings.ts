import type { ConditionalGroupRule, QueueInput, QueueMemberInput } from "../../../../shared/api/generated";
import { documentsOf, type Snapshot } from "../documents";

/** One widening of a queue's candidates. */
export interface Ring {
  /** Seconds from the start of the queue's own method. */
  opensAt: number;
  /** False if work overflows before the ring opens. */
  isReached: boolean;
  /** The agents who are in no earlier ring. */
  agents: string[];
  groups: string[];
  dropSkills: string[];
  condition?: ConditionalGroupRule;
}

/** Returns the steps in which a queue opens to its members and groups. The standard method has one. */
export function ringsOf({ routing, overflow }: QueueInput, members: QueueMemberInput[], snapshot: Snapshot): Ring[] {
  const rings: Ring[] = [];
  const seen = new Set<string>();
  let opensAt = 0;
  const open = (groups: string[], more: Partial<Ring> = {}) => {
    const own = members.filter(({ ring }) => routing?.then !== "bullseye" || (ring ?? 1) === rings.length + 1);
    const helpers = groups.flatMap((id) => documentsOf(snapshot, "groups").get(id)?.members ?? []);
    const agents = [...new Set([...own.map(({ agent }) => agent), ...helpers])].filter((agent) => !seen.has(agent));
    for (const agent of agents) seen.add(agent);
    const isReached = opensAt === 0 || opensAt < (overflow?.maxWaitSeconds ?? Number.POSITIVE_INFINITY);
    rings.push({ opensAt, isReached, agents, groups, dropSkills: [], ...more });
  };
  open([]);
  // A ring's skills and groups take effect when its wait is over; a condition is checked before its wait.
  for (const ring of routing?.rings ?? []) {
    opensAt += ring.waitSeconds ?? 0;
    open(ring.addGroups ?? [], { dropSkills: ring.dropSkills ?? [] });
  }
  for (const condition of routing?.conditionalGroups ?? []) {
    open(condition.groups, { condition });
    opensAt += condition.waitSeconds ?? 0;
  }
  return rings;
}
