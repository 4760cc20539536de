import { defineTexts } from "../text";

export const t = defineTexts({ area: "Outbound" } as const);
