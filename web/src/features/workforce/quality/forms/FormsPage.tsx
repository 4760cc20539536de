import { KindPage, type Listed } from "../../../../shared/editing";
import { type Column, numberColumn } from "../../../../shared/ui";
import { formKind } from "../kinds";
import { questionsOf } from "../sheet/scoring";
import { FormEditor } from "./FormEditor";
import { type Draft, starter } from "./model";
import { t } from "./texts";

const columns = (): Column<Draft & Listed>[] => [
  { header: t("groups"), cell: ({ groups }) => groups.map(({ name }) => name).join(", "), wide: true, secondary: true },
  numberColumn(t("questions"), ({ groups }) => questionsOf(groups).length),
];

export function FormsPage() {
  return (
    <KindPage
      kind={formKind}
      needs={["topics", "model-providers"]}
      columns={columns}
      blank={starter}
      Editor={FormEditor}
    />
  );
}
