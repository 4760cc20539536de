import { defineTexts } from "../text";

export const t = defineTexts({ area: "Quality" } as const);
