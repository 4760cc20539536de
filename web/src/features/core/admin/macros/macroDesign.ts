import type { MacroAction } from "../../../../shared/api/generated";
import type { Design } from "../kinds/design";
import type { Schema } from "../kinds/schema";
import { t as adminText } from "../texts";
import { t } from "./texts";

const types = ["reply", "insert", "note", "addLabels", "removeLabels", "transfer", "snooze", "end"] as const;
const labels: Record<string, string> = Object.fromEntries(types.map((type) => [type, t(`type.${type}`)]));
const placeholders = ["customer.name", "customer.firstName", "agent.name", "agent.firstName", "queue.name"]
  .concat("attributes.NAME")
  .map((name) => `{{${name}}}`)
  .join(", ");

const action: Schema = {
  title: t("action"),
  summary: (item, shown) => {
    const values = ["text", "response", "labels", "queue", "agent", "wrapUpCode"].map(shown);
    const minutes = shown("minutes") && t("minuteCount", { count: Number(item.minutes) });
    return [shown("type"), ...values, minutes].filter(Boolean).join(": ");
  },
  properties: {
    type: { title: t("type"), description: t("typeHint"), labels },
    text: { when: ["type", "reply", "insert", "note"], description: t("textHint", { placeholders }) },
    response: { when: ["type", "reply", "insert"], title: t("response"), description: t("responseHint") },
    labels: { when: ["type", "addLabels", "removeLabels"], "x-widget": "chips" },
    queue: { when: ["type", "transfer"] },
    agent: { when: ["type", "transfer"], title: t("agent"), description: undefined },
    minutes: { when: ["type", "snooze"], title: t("minutes") },
    wrapUpCode: { when: ["type", "end"] },
  },
};

export const macroDesign: Design = {
  columns: () => [
    {
      header: t("actions"),
      wide: true,
      secondary: true,
      cell: ({ actions }) => (actions as MacroAction[]).map(({ type }) => labels[type] ?? type).join(" → "),
    },
  ],
  hints: { actions: { items: action } },
  sections: [
    { title: adminText("general"), fields: ["name", "description", "division"] },
    { title: t("whatItDoes"), fields: ["actions"] },
  ],
};
