import schemaIcon from "icons/list-columns-reverse.svg";
import tableIcon from "icons/table.svg";
import { defineTexts } from "../../../shared/text";

// The navigation needs these before the rest of the feature is loaded.
const t = defineTexts({ tables: "Decision tables", schemas: "Rules schemas" } as const);

export const tablePlace = { path: "/automation/tables", title: t("tables"), icon: tableIcon };
export const schemaPlace = { path: "/automation/schemas", title: t("schemas"), icon: schemaIcon };
