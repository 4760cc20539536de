import plusIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import type { WhatIfChange, WhatIfRing } from "../../../shared/api/generated";
import { Button, Field, FieldGroup, IconButton, Input, MultiSelect, Select } from "../../../shared/ui";
import { type FieldName, kinds } from "./changes";
import type { Directory, Named } from "./directory";
import { t } from "./texts";

interface EditorProps {
  change: WhatIfChange;
  directory: Directory;
  errorAt: (field: string) => string | undefined;
  onChange: (change: WhatIfChange) => void;
}

export function ChangeEditor({ onRemove, ...props }: EditorProps & { onRemove: () => void }) {
  const { kind } = props.change;
  return (
    <div className="whatif-change">
      <FieldGroup label={t(`kind.${kind}`)} hint={t(`hint.${kind}`)}>
        <div className="whatif-fields">
          {kinds[kind].fields.map((field) => (
            <Field
              key={field}
              label={t(`field.${field}`)}
              optional={field === "from" || field === "until"}
              error={props.errorAt(field)}
            >
              <Control field={field} {...props} />
            </Field>
          ))}
        </div>
        {kind === "rings" && <Rings {...props} />}
      </FieldGroup>
      <IconButton icon={removeIcon} size="small" label={t("removeChange")} onClick={onRemove} />
    </div>
  );
}

function Control({ field, change, directory, onChange }: EditorProps & { field: FieldName }) {
  const value = change[field] ?? "";
  const set = (next?: string | number) => onChange({ ...change, [field]: next });
  if (field === "from" || field === "until") {
    // A time field has no 24:00.
    const setTime = (time: string) => set(field === "until" && time === "00:00" ? "24:00" : time || undefined);
    return <Input type="time" defaultValue={value} onChange={({ target }) => setTime(target.value)} />;
  }
  if (field !== "queue" && field !== "agent" && field !== "skill") {
    return (
      <Input
        type="number"
        step="any"
        defaultValue={value}
        onChange={({ target }) => set(target.value ? Number(target.value) : undefined)}
      />
    );
  }
  const choose = (id: string) => {
    if (change.kind !== "rings") return set(id || undefined);
    const rings = directory.queue.find((queue) => queue.id === id)?.routing?.rings ?? [];
    onChange({ ...change, queue: id || undefined, rings });
  };
  const options: Named[] = directory[field];
  return (
    <Select value={value} onChange={({ target }) => choose(target.value)}>
      <option value="">{t(kinds[change.kind].fields.includes("percent") ? "allQueues" : "choose")}</option>
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </Select>
  );
}

const optionsOf = (items: Named[]) => items.map(({ id, name }) => ({ id, label: name }));

function Rings({ change, directory, errorAt, onChange }: EditorProps) {
  const rings = change.rings ?? [];
  const setRings = (next: WhatIfRing[]) => onChange({ ...change, rings: next });
  return (
    <>
      {rings.map((ring, index) => {
        const number = index + 1;
        const set = (values: Partial<WhatIfRing>) =>
          setRings(rings.map((each) => (each === ring ? { ...ring, ...values } : each)));
        return (
          <div key={number} className="row whatif-wrap whatif-ring">
            <Field label={t("ringWait", { number })} error={errorAt(`rings/${index}/waitSeconds`)}>
              <Input
                type="number"
                min={0}
                value={Number.isNaN(ring.waitSeconds) ? "" : ring.waitSeconds}
                onChange={({ target }) => set({ waitSeconds: target.valueAsNumber })}
              />
            </Field>
            <MultiSelect
              label={t("dropSkills")}
              options={optionsOf(directory.skill)}
              selected={ring.dropSkills ?? []}
              onChange={(dropSkills) => set({ dropSkills })}
            />
            <MultiSelect
              label={t("addGroups")}
              options={optionsOf(directory.group)}
              selected={ring.addGroups ?? []}
              onChange={(addGroups) => set({ addGroups })}
            />
            <IconButton
              icon={removeIcon}
              label={t("removeRing", { number })}
              onClick={() => setRings(rings.filter((each) => each !== ring))}
            />
          </div>
        );
      })}
      <div className="row whatif-ring">
        <Button
          size="small"
          icon={plusIcon}
          disabled={!change.queue}
          onClick={() => setRings([...rings, { waitSeconds: 30 }])}
        >
          {t("addRing")}
        </Button>
      </div>
    </>
  );
}
