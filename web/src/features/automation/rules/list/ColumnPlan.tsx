import plusIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import type { RuleAttribute } from "../../../../shared/api/generated";
import { Button, Checkbox, FieldGroup, IconButton } from "../../../../shared/ui";
import type { Side } from "../model";
import { AttributeBasics, errorsOfAttribute } from "../schema/AttributeFields";
import { spliced } from "../sheet/edits";
import { t } from "../texts";

export interface PlannedColumn {
  side: Side;
  attribute: RuleAttribute;
}

export const starterColumns: PlannedColumn[] = [
  { side: "inputs", attribute: { name: "tier", type: "enum", values: ["Gold", "Silver", "Standard"] } },
  { side: "outputs", attribute: { name: "queue", type: "queue" } },
];

interface ColumnPlanProps {
  side: Side;
  plan: PlannedColumn[];
  /** The attributes of an existing schema. Without them, the user defines new ones. */
  available?: RuleAttribute[];
  errors: Readonly<Record<string, string>>;
  onChange: (plan: PlannedColumn[]) => void;
}

/** The conditions or the results of a new table. */
export function ColumnPlan({ side, plan, available, errors, onChange }: ColumnPlanProps) {
  const add = (attribute: RuleAttribute) => onChange([...plan, { side, attribute }]);
  const remove = (index: number) => onChange(spliced(plan, index, 1));
  const checkbox = (attribute: RuleAttribute) => {
    const index = plan.findIndex((each) => each.side === side && each.attribute.name === attribute.name);
    return (
      <Checkbox
        key={attribute.name}
        label={attribute.name}
        checked={index >= 0}
        onChange={(checked) => (checked ? add(attribute) : remove(index))}
      />
    );
  };
  const definition = ([index, column]: [number, PlannedColumn]) =>
    column.side === side && (
      <div key={index} className="rules-attribute-line">
        <AttributeBasics
          attribute={column.attribute}
          errors={errorsOfAttribute(errors, index)}
          onChange={(attribute) => onChange(spliced(plan, index, 1, [{ side, attribute }]))}
        />
        <IconButton
          icon={removeIcon}
          label={t("removeNamed", { name: column.attribute.name })}
          onClick={() => remove(index)}
        />
      </div>
    );
  return (
    <FieldGroup label={t(`${side}.title`)} hint={t(`${side}.hint`)} error={errors[`/${side}`]}>
      {available ? (
        <div className="rules-wrap">{available.map(checkbox)}</div>
      ) : (
        <>
          {[...plan.entries()].map(definition)}
          <div>
            <Button size="small" icon={plusIcon} onClick={() => add({ name: "", type: "string" })}>
              {t(`${side}.add`)}
            </Button>
          </div>
        </>
      )}
    </FieldGroup>
  );
}
