import { useState } from "react";
import {
  Checkbox,
  Field,
  FieldGroup,
  FormDialog,
  rejectFields,
  Select,
  toast,
  WhenLoaded,
} from "../../../../shared/ui";
import { missingPhrases, useAdoption } from "./adoption";
import { type Dialect, dialects, type NewTopic, readyMadeTopics } from "./readyMade";
import { t } from "./texts";

const ids = Object.keys(dialects) as Dialect[];
const ownDialect = ids.find((id) => navigator.language.startsWith(id)) ?? "en-GB";

export function ReadyMadeDialog({ onClose }: { onClose: () => void }) {
  const { known, namesake, adopt, programField } = useAdoption();
  const [dialect, setDialect] = useState(ownDialect);
  const [leftOut, setLeftOut] = useState<string[]>([]);
  const topics = readyMadeTopics(dialect);
  const chosen = topics.filter(({ name }) => !leftOut.includes(name));
  const add = async () => {
    rejectFields({ "/topics": chosen.length === 0 && t("chooseTopics") });
    await adopt(chosen);
    toast(t("added", { count: chosen.length }));
  };
  const describe = (topic: NewTopic) => {
    const own = namesake(topic);
    if (!own) return topic.phrases.join(" · ");
    const missing = missingPhrases(own, topic);
    return missing.length > 0 ? t("addsTo", { count: missing.length, phrases: missing.join(" · ") }) : t("complete");
  };
  return (
    <FormDialog
      title={t("readyMade")}
      description={t("readyMadeAbout")}
      size="large"
      submitLabel={t("addTopics")}
      disabled={!known.data}
      onSubmit={add}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <div className="editing-row">
            <Field label={t("dialect")}>
              <Select value={dialect} onChange={({ target }) => setDialect(target.value as Dialect)}>
                {ids.map((id) => (
                  <option key={id} value={id}>
                    {dialects[id]}
                  </option>
                ))}
              </Select>
            </Field>
            {programField}
          </div>
          <WhenLoaded result={known}>
            {() => (
              <FieldGroup label={t("topics")} error={errors["/topics"]}>
                {topics.map((topic) => (
                  <Checkbox
                    key={topic.name}
                    label={topic.name}
                    hint={describe(topic)}
                    checked={chosen.includes(topic)}
                    onChange={(checked) =>
                      setLeftOut(checked ? leftOut.filter((name) => name !== topic.name) : [...leftOut, topic.name])
                    }
                  />
                ))}
              </FieldGroup>
            )}
          </WhenLoaded>
        </>
      )}
    </FormDialog>
  );
}
