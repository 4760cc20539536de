import { useState } from "react";
import { idProblem } from "../../../../shared/editing";
import { Button, Checkbox, Field, FieldGroup, Input, Switch } from "../../../../shared/ui";
import { everyDivision } from "../divisions";
import { toggled } from "../lists";
import { t } from "../texts";

interface DivisionsFieldProps {
  /** The divisions to offer. A division exists by being named, so the user can also type another. */
  known: string[];
  value: string[];
  error?: string;
  onChange: (divisions: string[]) => void;
}

export function DivisionsField({ known, value, error, onChange }: DivisionsFieldProps) {
  const [typed, setTyped] = useState("");
  const [problem, setProblem] = useState<string>();
  const hasAll = value.includes(everyDivision);
  const choices = [...new Set([...known, ...value])].filter((each) => each !== everyDivision).sort();
  const add = () => {
    const name = typed.trim();
    setProblem(idProblem(name));
    if (idProblem(name)) return;
    onChange(toggled(value, name, true));
    setTyped("");
  };
  return (
    <FieldGroup label={t("divisions")} hint={t("divisionsHint")} error={error}>
      <Switch
        label={t("allDivisions")}
        checked={hasAll}
        onChange={(checked) => onChange(checked ? [everyDivision] : [])}
      />
      {!hasAll && (
        <>
          <div className="admin-choices">
            {choices.map((name) => (
              <Checkbox
                key={name}
                label={name}
                checked={value.includes(name)}
                onChange={(checked) => onChange(toggled(value, name, checked))}
              />
            ))}
          </div>
          <div className="admin-fields">
            <Field label={t("otherDivision")} hideLabel error={problem}>
              <span className="row">
                <Input
                  placeholder={t("otherDivision")}
                  value={typed}
                  onChange={(event) => setTyped(event.target.value)}
                  onKeyDown={(event) => {
                    if (event.key !== "Enter") return;
                    event.preventDefault();
                    add();
                  }}
                />
                <Button onClick={add}>{t("addDivision")}</Button>
              </span>
            </Field>
          </div>
        </>
      )}
    </FieldGroup>
  );
}
