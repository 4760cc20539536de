import { defineTexts } from "../text";

export const t = defineTexts({
  area: "Tasks",
  taskList: "Task list",
  goTo: "Go to {section}",
  workItems: "Work items",
  name: "Name",
} as const);
