import surveyIcon from "icons/card-checklist.svg";
import programIcon from "icons/collection.svg";
import policyIcon from "icons/shield-check.svg";
import topicIcon from "icons/tags.svg";
import formIcon from "icons/ui-checks.svg";
import type { ListedKind } from "../../../shared/editing";
import { defineTexts } from "../../../shared/text";

const t = defineTexts({
  "policies.title": "Policies",
  "policies.new": "New policy",
  "policies.empty": "No policies yet",
  "policies.about": "A policy decides which interactions are retained, deleted, exported, evaluated and surveyed.",
  "policies.delete": "It no longer applies to new interactions. The dates that it has set on earlier ones stay.",
  "forms.title": "Evaluation forms",
  "forms.new": "New form",
  "forms.empty": "No evaluation forms yet",
  "forms.about": "Create a form with the questions by which interactions are scored, and publish it.",
  "forms.delete": "Its versions are deleted too. A form that evaluations or policies use cannot be deleted.",
  "survey-forms.title": "Survey forms",
  "survey-forms.new": "New survey form",
  "survey-forms.empty": "No survey forms yet",
  "survey-forms.about": "Create the questions for your customers, then send them with a policy.",
  "survey-forms.delete": "Responses stay, and links that were sent still work.",
  "topics.title": "Topics",
  "topics.new": "New topic",
  "topics.empty": "No topics yet",
  "topics.about": "A topic is found in transcripts by its phrases. Start with ready-made topics, or write your own.",
  "topics.delete": "A topic that a program or a form uses cannot be deleted.",
  "programs.title": "Programs",
  "programs.new": "New program",
  "programs.empty": "No programs yet",
  "programs.about": "A program chooses the topics to look for in some queues and flows. Start with a default one.",
  "programs.delete": "Its queues and flows then use the default program.",
} as const);

function kind(
  page: "policies" | "forms" | "survey-forms" | "topics" | "programs",
  id: string,
  icon: string,
): ListedKind {
  return {
    id,
    icon,
    path: `/quality/${page}`,
    title: t(`${page}.title`),
    newTitle: t(`${page}.new`),
    emptyTitle: t(`${page}.empty`),
    about: t(`${page}.about`),
    deleteDescription: t(`${page}.delete`),
    canManage: ({ permissions }) => permissions.includes("quality.manage"),
  };
}

export const policyKind = kind("policies", "quality-policies", policyIcon);
export const formKind = kind("forms", "evaluation-forms", formIcon);
export const surveyFormKind = kind("survey-forms", "survey-forms", surveyIcon);
export const topicKind = kind("topics", "topics", topicIcon);
export const programKind = kind("programs", "topic-programs", programIcon);
