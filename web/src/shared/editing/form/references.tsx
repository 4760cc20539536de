import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { FieldGroup, Icon, MultiSelect } from "../../ui";
import { languages } from "../languages";
import { type Listed, nameOf } from "../lists";
import { t } from "../texts";
import { useValue } from "./context";
import { type BoundProps, SelectField, TextField } from "./fields";
import { WordsField } from "./phrases";

interface ReferenceProps extends BoundProps {
  /** Absent if the user may not read the documents. The field then takes their IDs as text. */
  among: readonly Listed[] | undefined;
}

/** Leaves out the documents of other divisions, and adds chosen ones that no longer exist. */
function useChoices(among: readonly Listed[] = [], chosen: readonly string[]): Listed[] {
  const { value: own } = useValue<string>("/division");
  const usable = among.filter(({ id, division }) => chosen.includes(id) || !own || !division || division === own);
  const missing = chosen.filter((id) => !usable.some((each) => each.id === id));
  return [...usable, ...missing.map((id) => ({ id, name: id }))];
}

/** Chooses one of some documents. */
export function ReferenceField({ among, none, ...field }: ReferenceProps & { none?: string }) {
  const { value } = useValue<string>(field.at);
  const options = useChoices(among, value ? [value] : []).map(({ id, name }) => [id, name || id] as const);
  if (!among) return <TextField {...field} placeholder={t("id")} code />;
  return <SelectField {...field} missing={t("chooseOne")} options={[[undefined, none ?? t("choose")], ...options]} />;
}

/** Chooses several documents, and lists them in the order of their choice. */
export function ReferencesField({ among, at, ...field }: ReferenceProps) {
  const { value: chosen = [], errorWithin, readOnly, set } = useValue<string[]>(at);
  const choices = useChoices(among, chosen);
  if (!among) return <WordsField at={at} {...field} />;
  return (
    <FieldGroup error={errorWithin} {...field}>
      <div className="editing-chips">
        {chosen.map((id) => (
          <span key={id} className="editing-chip">
            <span className="truncate">{nameOf(choices, id)}</span>
            {!readOnly && (
              <button
                type="button"
                aria-label={t("remove", { label: nameOf(choices, id) })}
                onClick={() => set(chosen.filter((other) => other !== id))}
              >
                <Icon icon={removeIcon} size={10} />
              </button>
            )}
          </span>
        ))}
        {readOnly ? (
          chosen.length === 0 && <span className="muted">{t("none")}</span>
        ) : (
          <MultiSelect
            plain
            label={t("chooseSeveral")}
            icon={addIcon}
            options={choices.map(({ id, name }) => ({ id, label: name }))}
            selected={chosen}
            onChange={set}
          />
        )}
      </div>
    </FieldGroup>
  );
}

/** Chooses a language that can be searched. `none` names the choice to leave it open. */
export function LanguageField({ none, ...field }: Omit<BoundProps, "label"> & { none?: string }) {
  const options = languages.map(({ id, name }) => [id, name] as const);
  return <SelectField label={t("language")} options={none ? [[undefined, none], ...options] : options} {...field} />;
}
