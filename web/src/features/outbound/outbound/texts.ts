import { defineTexts } from "../../../shared/text";

export const t = defineTexts({ area: "Outbound" } as const);
