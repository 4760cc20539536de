import type { CaptureLookup, DataAction, Worktype } from "../../../shared/api/generated";
import { TextField, useValue } from "../../../shared/editing";
import { Field, Select } from "../../../shared/ui";
import { ChoiceField, documentChoices, FailureField, fieldChoices } from "./choices";
import { t } from "./texts";

interface LookupFieldsProps {
  at: string;
  actions: readonly DataAction[];
  worktype?: Worktype;
}

const namesOf = (fields?: readonly { name: string }[] | null) => (fields ?? []).map(({ name }) => name);
const storable = (action?: DataAction) => namesOf(action?.outputs?.filter(({ sensitive }) => !sensitive));

export function LookupFields({ at, actions, worktype }: LookupFieldsProps) {
  const { value: lookup = {}, readOnly, set } = useValue<Partial<CaptureLookup>>(at);
  const action = actions.find(({ id }) => id === lookup.action);
  const attributes = namesOf(worktype?.attributes);
  const inputs = [...new Set([...namesOf(action?.inputs), ...Object.keys(lookup.inputs ?? {})])];
  const outputs = Object.keys(lookup.outputs ?? {});
  const unused = storable(action).filter((name) => !outputs.includes(name));
  const targets = fieldChoices(worktype).filter(([field]) => field !== "externalTag");

  /** Connects the inputs and outputs that are named like an attribute. */
  const adopt = (id: string) => {
    const chosen = actions.find((each) => each.id === id);
    const keys = namesOf(chosen?.inputs).filter((name) => attributes.includes(name));
    const results = storable(chosen).filter((name) => attributes.includes(name) && !keys.includes(name));
    set({
      ...lookup,
      action: chosen?.id,
      inputs: Object.fromEntries(keys.map((name) => [name, `{{attributes.${name}}}`])),
      outputs: Object.fromEntries(results.map((name) => [name, name])),
    });
  };
  const addOutput = (name: string) =>
    set({ ...lookup, outputs: Object.assign({}, lookup.outputs, { [name]: undefined }) });

  return (
    <div className="capture-lookup">
      <ChoiceField at={`${at}/action`} label={t("action")} choices={documentChoices(actions)} onChange={adopt} />
      {inputs.length > 0 && (
        <fieldset className="capture-grid">
          <legend>{t("inputs")}</legend>
          {inputs.map((name) => (
            <TextField key={name} at={`${at}/inputs/${name}`} label={name} placeholder="{{attributes.…}}" code />
          ))}
        </fieldset>
      )}
      {lookup.action && (
        <fieldset className="capture-grid">
          <legend>{t("outputs")}</legend>
          {outputs.map((name) => (
            <ChoiceField key={name} at={`${at}/outputs/${name}`} label={t("storeOutput", { name })} choices={targets} />
          ))}
          {unused.length > 0 && !readOnly && (
            <div className="capture-add">
              <Field label={t("addOutput")} hideLabel>
                <Select value="" onChange={({ target }) => addOutput(target.value)}>
                  <option value="">{t("addOutput")}</option>
                  {unused.map((name) => (
                    <option key={name}>{name}</option>
                  ))}
                </Select>
              </Field>
            </div>
          )}
        </fieldset>
      )}
      <div className="editing-row">
        <TextField at={`${at}/timeoutSeconds`} type="number" label={t("timeout")} />
        <TextField at={`${at}/retries`} type="number" label={t("retries")} />
        <FailureField at={at} />
      </div>
    </div>
  );
}
