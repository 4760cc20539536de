import { defineTexts } from "../text";

export const t = defineTexts({ campaigns: "Campaigns", name: "Name", list: "Contact list" } as const);
