import type { SkillRequest } from "../api/generated";
import { defineTexts } from "./catalogue";

const t = defineTexts({
  levelBetween: "{skill} (level {minimum} to {maximum})",
  levelAtLeast: "{skill} (level {minimum} or higher)",
  levelAtMost: "{skill} (level {maximum} or lower)",
} as const);

/** Returns a requested skill with its levels, such as "German (level 3 or higher)". */
export function describeSkill(request: unknown, nameOf: (id: string) => string): string {
  const { skill: id, minimumProficiency: minimum, maximumProficiency: maximum } = request as SkillRequest;
  const skill = nameOf(id);
  if (minimum && maximum) return t("levelBetween", { skill, minimum, maximum });
  if (minimum) return t("levelAtLeast", { skill, minimum });
  return maximum ? t("levelAtMost", { skill, maximum }) : skill;
}
