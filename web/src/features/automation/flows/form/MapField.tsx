import plusIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useContext } from "react";
import { Button, FieldGroup, IconButton } from "../../../../shared/ui";
import { fieldsOf, unusedName } from "../model/json";
import { t } from "../texts";
import { type ContractInput, FormContext, notesAt, type ValueProps } from "./context";
import { NameInput } from "./NameInput";
import { ValueField } from "./ValueField";

/** Values by name. Inputs that a contract declares each have a field; other names are typed. */
export function MapField({ schema, path, value, onChange }: ValueProps) {
  const scope = useContext(FormContext);
  const { contract } = scope;
  const members = new Map(Object.entries(fieldsOf(value)));
  const free = [...members.keys()].filter((name) => !contract?.some((input) => input.name === name));
  const item = { type: schema.additionalProperties?.type, "x-flow": schema["x-flow"] };
  const rename = (old: string, name: string) =>
    onChange(path, Object.fromEntries([...members].map(([key, member]) => [key === old ? name : key, member])));
  const label = schema.title ?? "";
  if (contract?.length === 0 && free.length === 0) return null;
  return (
    <FieldGroup label={label} {...notesAt(scope, path, schema.description)}>
      {contract && <DeclaredFields {...{ schema, path, value, onChange, contract }} />}
      {[...free.entries()].map(([position, name]) => (
        <div key={position} className="flows-member">
          <NameInput
            label={t("name")}
            hideLabel
            value={name}
            problemOf={(next) => (next ? members.has(next) && t("nameTaken") : t("nameMissing"))}
            onRename={(next) => rename(name, next)}
          />
          <ValueField
            hideLabel
            isRequired
            schema={{ ...item, title: name }}
            path={[...path, name]}
            value={members.get(name)}
            onChange={(at, next = "") => onChange(at, next)}
          />
          <IconButton
            icon={removeIcon}
            label={t("remove", { name })}
            onClick={() => onChange([...path, name], undefined)}
          />
        </div>
      ))}
      {!contract && (
        <Button
          className="flows-add"
          size="small"
          icon={plusIcon}
          aria-label={t("addTo", { label })}
          onClick={() => onChange([...path, unusedName("name", free)], "")}
        >
          {t("add")}
        </Button>
      )}
    </FieldGroup>
  );
}

function DeclaredFields({
  schema,
  path,
  value,
  onChange,
  contract,
}: ValueProps & { contract: readonly ContractInput[] }) {
  const members = new Map(Object.entries(fieldsOf(value)));
  return (
    <div className="flows-item stack">
      {contract.map(({ name, type, required, description }) => (
        <ValueField
          key={name}
          schema={{
            "x-flow": schema["x-flow"],
            type: type === "string" || type === "enum" ? "string" : undefined,
            title: name,
            description: description ?? undefined,
          }}
          path={[...path, name]}
          value={members.get(name)}
          isRequired={!!required}
          onChange={onChange}
        />
      ))}
    </div>
  );
}
