import { defineTexts } from "../../../../shared/text";

export const t = defineTexts({
  total: "Total score",
  criticalScore: "Critical score",
  answered: "{answered} of {count} answered",
  fatalFailed: "A fatal question failed",
  critical: "Critical",
  fatal: "Fatal",
  notApplicable: "N/A",
  weight: "Weight {weight}",
  comment: "Comment",
  requiredComment: "Comment (required)",
  addComment: "Add a comment",
  untitled: "Untitled",
} as const);
