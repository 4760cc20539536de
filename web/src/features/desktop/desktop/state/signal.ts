const itemChanges = ["changed", "cancelled", "completed"] as const;

/** Something that the agent should notice. */
export type Signal =
  | { type: "parked" }
  | { type: "assigned"; conversation: string }
  | { type: "message"; conversation: string; text: string }
  | { type: "item"; conversation: string; change: (typeof itemChanges)[number] }
  | { type: "offerWithdrawn" };

/** Returns the change of an event in which the source or a supervisor has changed a work item of `me`. */
export function itemChangeByOther(type: string, { by, assignee, fields }: Record<string, unknown>, me: string) {
  const change = itemChanges.find((each) => type === `com.tandem.workitem.${each}.v1`);
  const isAssignment = change === "changed" && Array.isArray(fields) && fields.includes("assignee");
  return by && by !== me && assignee === me && !isAssignment ? change : undefined;
}
