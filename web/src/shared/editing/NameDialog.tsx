import { type ReactNode, useState } from "react";
import { hasStatus, ownDivisions, useSession } from "../api";
import { Field, FormDialog, Input, rejectFields, Select } from "../ui";
import { idProblem, suggestId } from "./identifiers";
import { t } from "./texts";

export interface Naming {
  id: string;
  name: string;
  division?: string;
}

interface NameDialogProps {
  title: string;
  description?: string;
  submitLabel: string;
  size?: "medium" | "large";
  initial?: { name?: string; division?: string | null };
  /** A 412 is reported as an ID that is in use. */
  onSubmit: (naming: Naming) => Promise<unknown>;
  onClose: () => void;
  /** Further fields, with the errors of the last submission by JSON pointer. */
  children?: (errors: Readonly<Record<string, string>>) => ReactNode;
}

/** Asks for the name, ID and division of a new document or a copy. The ID follows the name until it is edited. */
export function NameDialog({ initial, onSubmit, children, ...dialog }: NameDialogProps) {
  const divisions = ownDivisions(useSession());
  const [name, setName] = useState(initial?.name ?? "");
  const [id = suggestId(name), setId] = useState<string>();
  const [division = initial?.division ?? divisions?.[0] ?? "", setDivision] = useState<string>();
  const submit = async () => {
    rejectFields({ "/name": !name.trim() && t("nameMissing"), "/id": idProblem(id) });
    try {
      await onSubmit({ id, name: name.trim(), division: division.trim() || undefined });
    } catch (error) {
      rejectFields({ "/id": hasStatus(error, 412) && t("idTaken") });
      throw error;
    }
  };
  return (
    <FormDialog onSubmit={submit} {...dialog}>
      {(errors) => (
        <>
          <Field label={t("name")} error={errors["/name"]}>
            <Input value={name} onChange={(event) => setName(event.target.value)} />
          </Field>
          <div className="editing-pair">
            <Field label={t("id")} error={errors["/id"]}>
              <Input value={id} onChange={(event) => setId(event.target.value)} />
            </Field>
            <Field label={t("division")} optional={!divisions} error={errors["/division"]}>
              {divisions ? (
                <Select value={division} onChange={(event) => setDivision(event.target.value)}>
                  {divisions.map((each) => (
                    <option key={each}>{each}</option>
                  ))}
                </Select>
              ) : (
                <Input value={division} onChange={(event) => setDivision(event.target.value)} />
              )}
            </Field>
          </div>
          {children?.(errors)}
        </>
      )}
    </FormDialog>
  );
}
