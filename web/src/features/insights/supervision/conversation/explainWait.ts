import type { WaitExplanation } from "../../../../shared/api/generated";
import { defineTexts, describeSkill, formatDuration, formatList } from "../../../../shared/text";

const t = defineTexts({
  ringing: "An offer is ringing at an agent.",
  scheduled: "It is a callback whose time has not come.",
  routing: "It is being routed at this moment.",
  first: "It is first in the waiting list.",
  position: "It is number {position} of {waiting} in the waiting list.",
  "stage.lastAgent": "It is reserved for the agent who last served this customer.",
  "stage.direct": "It is reserved for the agent to whom it was assigned.",
  "stage.preferred": "It is reserved for its preferred agents.",
  "stage.leaving": "It is leaving this queue.",
  ring: "It is open to agents up to ring {ring}.",
  skills: "It needs {skills}.",
  dropped: "It no longer needs {skills}.",
  noAgents: "The queue has no agent who could take it. Add members, or assign it.",
  away: { one: "1 agent is off queue or not responding.", other: "{count} agents are off queue or not responding." },
  unheard: { one: "The status of 1 agent is not known yet.", other: "The status of {count} agents is not known yet." },
  excluded: {
    one: "1 agent is excluded, for example after a decline or transfer.",
    other: "{count} agents are excluded, for example after a decline or transfer.",
  },
  notYetOpen: {
    one: "1 agent may take it only after a longer wait.",
    other: "{count} agents may take it only after a longer wait.",
  },
  unskilled: {
    one: "1 agent does not meet the skill requirements.",
    other: "{count} agents do not meet the skill requirements.",
  },
  lacking: {
    one: "1 agent lacks {skill} at the required level.",
    other: "{count} agents lack {skill} at the required level.",
  },
  busy: { one: "1 suitable agent is busy.", other: "{count} suitable agents are busy." },
  beingAsked: {
    one: "1 agent is free and is being offered work.",
    other: "{count} agents are free and are being offered work.",
  },
  next: "In {time}, {changes}.",
  "change.entersLine": "it joins the waiting list",
  "change.stageEnds": "the reservation ends",
  "change.ringOpens": "the next ring opens",
  "change.groupsOpen": "more groups may take it",
  "change.ruleIsAsked": "a rule decides whether more groups may take it",
  "change.asksLess": "its skill requirements are relaxed",
  "change.agentsJoin": "more agents may take it",
  "change.exclusionEnds": "an excluded agent may be offered it again",
  "change.flowsOut": "it overflows",
  "change.callableHours": "the calling hours start or end",
} as const);

const obstacles = ["busy", "unskilled", "notYetOpen", "excluded", "away", "unheard", "beingAsked"] as const;

type SkillName = (id: string) => string;

/** Explains in sentences where an interaction stands, why no agent has it, and what changes next. */
export function explainWait(why: WaitExplanation, skillName: SkillName): string[] {
  const { state, stage, position, waiting, ring, droppedSkills } = why;
  if (state === "alerting") return [t("ringing")];
  if (state === "scheduled") return [t("scheduled"), ...nextChange(why)];
  if (!stage) return [t("routing")];
  const skills = (why.skills ?? []).map((skill) => describeSkill(skill, skillName));
  return [
    position === 1 ? t("first") : position && t("position", { position, waiting: waiting ?? position }),
    stage === "queue" ? ring && t("ring", { ring }) : t(`stage.${stage}`),
    skills.length > 0 && t("skills", { skills: formatList(skills) }),
    droppedSkills?.length && t("dropped", { skills: formatList(droppedSkills.map(skillName)) }),
    ...describeAgents(why, skillName),
    ...nextChange(why),
  ].filter((sentence): sentence is string => typeof sentence === "string");
}

function describeAgents({ agents, lacking, stage }: WaitExplanation, skillName: SkillName): string[] {
  const bySkill = Object.entries(lacking ?? {}).map(([id, count]) => t("lacking", { count, skill: skillName(id) }));
  const sentences = obstacles.flatMap((obstacle) => {
    const count = agents?.[obstacle];
    if (!count) return [];
    return obstacle === "unskilled" && bySkill.length > 0 ? bySkill : [t(obstacle, { count })];
  });
  return sentences.length === 0 && stage === "queue" ? [t("noAgents")] : sentences;
}

function nextChange({ nextChange: changes, nextChangeAt, asOf }: WaitExplanation): string[] {
  if (!nextChangeAt || !changes?.length) return [];
  const time = formatDuration((Date.parse(nextChangeAt) - Date.parse(asOf)) / 1000);
  return [t("next", { time, changes: formatList(changes.map((change) => t(`change.${change}`))) })];
}
