import type { ConditionalGroupRule, Overflow, QueueInput } from "../../../../shared/api/generated";
import { formatDuration, formatList } from "../../../../shared/text";
import { nameIn, type Snapshot } from "../documents";
import { fieldHints } from "../kinds/fieldHints";
import { labelOf } from "../kinds/schema";
import type { Ring } from "./rings";
import { t } from "./texts";

export interface Step {
  title: string;
  time?: string;
  details: (string | false | null | undefined)[];
  /** The index of the ring that the step opens. */
  ring?: number;
  isUnreached?: boolean;
}

/** The cluster's waits for stages that set none. */
const defaultWaits = { lastAgent: 30, direct: 60, preferred: 5 };

const after = (seconds = 0) => (seconds > 0 ? t("after", { time: formatDuration(seconds) }) : t("atOnce"));
const upTo = (seconds: number) => t("upTo", { time: formatDuration(seconds) });
const choice = (field: string, value = "") => labelOf(fieldHints[field] ?? {}, value).toLowerCase();

/** Describes a queue's routing from the first stage to the overflow. Required fields may still be empty. */
export function stepsOf({ routing, overflow }: QueueInput, rings: Ring[], snapshot: Snapshot): Step[] {
  const { lastAgent, direct, preferred } = routing?.stages ?? {};
  const queueName = (id = "") => nameIn(snapshot, "queues", id);
  const names = (kind: string, ids: string[]) => formatList(ids.map((id) => nameIn(snapshot, kind, id)));
  const drops = (skills?: string[] | null) => !!skills?.length && t("drops", { skills: names("skills", skills) });
  const preferredWait = preferred?.rules?.reduce((sum, rule) => sum + (rule.waitSeconds ?? defaultWaits.preferred), 0);
  const steps: Step[] = [
    {
      title: t("direct"),
      time: upTo(direct?.waitSeconds ?? defaultWaits.direct),
      details: [t("ifNamed"), direct?.backupQueue && t("backup", { queue: queueName(direct.backupQueue) })],
    },
    { title: t("preferred"), time: upTo(preferredWait ?? defaultWaits.preferred), details: [t("ifNamed")] },
  ];
  if (lastAgent)
    steps.unshift({
      title: t("lastAgent"),
      time: upTo(lastAgent.waitSeconds ?? defaultWaits.lastAgent),
      details: [t("ifKnown")],
    });
  rings.forEach(({ agents, groups, dropSkills, condition: rule, opensAt, isReached }, ring) => {
    const title = routing?.then === "bullseye" ? t("ring", { number: ring + 1 }) : t("allMembers");
    const details = [
      t(ring === 0 ? "agents" : "moreAgents", { count: agents.length }),
      groups.length > 0 && t("addsGroups", { groups: names("groups", groups) }),
      drops(dropSkills),
      rule && describeRule(rule, queueName(rule.queue)),
    ];
    steps.push({
      title: rule ? t("condition", { number: ring }) : title,
      time: after(opensAt),
      details,
      ring,
      isUnreached: !isReached,
    });
  });
  for (const { afterSeconds, dropSkills, dropSupplementary, lowerMinimumBy: amount } of routing?.cascade ?? []) {
    const details = [
      drops(dropSkills),
      dropSupplementary && t("dropsSupplementary"),
      !!amount && t("lowers", { amount }),
    ];
    steps.push({ title: t("relaxation"), time: after(afterSeconds), details });
  }
  return overflow ? [...steps, overflowStep(overflow, queueName(overflow.queue ?? ""))] : steps;
}

function describeRule({ metric, comparison, value }: ConditionalGroupRule, queue: string): string {
  return t("rule", {
    metric: choice("metric", metric),
    queue,
    comparison: choice("comparison", comparison),
    value: value ?? "…",
  });
}

function overflowStep({ action, maxWaitSeconds, maxWaiting, whenNoAgents }: Overflow, queue: string): Step {
  return {
    title: t("overflow"),
    time: typeof maxWaitSeconds === "number" ? after(maxWaitSeconds) : undefined,
    details: [
      queue ? t("movesTo", { queue }) : choice("overflow.action", action),
      typeof maxWaiting === "number" && t("beyond", { count: maxWaiting }),
      whenNoAgents === "flowOut" && t("withoutAgents"),
    ],
  };
}
