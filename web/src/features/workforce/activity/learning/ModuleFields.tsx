import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useState } from "react";
import type { DevelopmentFile, LearningQuestion, StaffRule } from "../../../../shared/api/generated";
import { FlagField, Rows, TextField, TimeZoneField, useValue } from "../../../../shared/editing";
import { Button, Checkbox, FieldGroup, IconButton, Section } from "../../../../shared/ui";
import { FileLink, FileView, UploadButton } from "../files";
import { RuleFields, type StaffLists } from "../RuleFields";
import { t as names } from "../texts";
import { t } from "./texts";

const [fewestOptions, mostOptions] = [2, 10];

export function ModuleFields({ lists }: { lists: StaffLists }) {
  const rule = useValue<StaffRule>("/rule");
  const hasQuestions = !!useValue<unknown[]>("/questions").value?.length;
  return (
    <>
      <Section title={t("content")} description={t("contentHint")}>
        <Rows at="/content" noun={t("section")} ordered divided>
          {(at) => <SectionFields at={at} />}
        </Rows>
      </Section>
      <Section title={t("test")} description={t("questionsHint")}>
        <Rows at="/questions" noun={t("question")} ordered divided blank={{ text: "", options: ["", ""], correct: 0 }}>
          {(at) => <QuestionFields at={at} />}
        </Rows>
        {hasQuestions && <TextField at="/passPercent" type="number" label={t("passPercent")} />}
      </Section>
      <Section title={t("publishing")}>
        <FlagField at="/published" label={t("published")} hint={t("publishedHint")} />
        <div className="editing-row">
          <TextField at="/dueDays" type="number" label={t("dueDays")} optional />
          <TimeZoneField at="/timeZone" label={names("timeZone")} hint={t("timeZoneHint")} />
        </div>
        <Checkbox
          label={t("byRule")}
          hint={t("byRuleHint")}
          checked={!!rule.value}
          disabled={rule.readOnly}
          onChange={(checked) => rule.set(checked ? {} : undefined)}
        />
        {rule.value && <RuleFields at="/rule" lists={lists} />}
      </Section>
    </>
  );
}

function SectionFields({ at }: { at: string }) {
  const { error } = useValue(at);
  const file = useValue<string>(`${at}/file`);
  const [uploaded, setUploaded] = useState<DevelopmentFile>();
  const attach = (added: DevelopmentFile) => {
    setUploaded(added);
    file.set(added.id);
  };
  return (
    <div className="activity-part stack">
      <TextField at={`${at}/title`} label={t("heading")} optional />
      <TextField at={`${at}/text`} label={t("text")} hint={t("textHint")} multiline />
      <TextField at={`${at}/link`} label={t("link")} placeholder="https://" />
      {file.value ? (
        <div className="activity-removable row">
          {uploaded?.id === file.value ? (
            <FileView file={uploaded} />
          ) : (
            <FileLink id={file.value} name={t("storedFile")} />
          )}
          {!file.readOnly && (
            <IconButton icon={removeIcon} label={t("removeFile")} onClick={() => file.set(undefined)} />
          )}
        </div>
      ) : (
        !file.readOnly && <UploadButton onUploaded={attach} />
      )}
      {(error ?? file.error) && <p className="ui-field-error">{error ?? file.error}</p>}
    </div>
  );
}

function QuestionFields({ at }: { at: string }) {
  const { value: question, readOnly, set } = useValue<LearningQuestion>(at);
  if (!question) return null;
  const { options, correct } = question;
  const remove = (index: number) =>
    set({
      ...question,
      options: options.filter((_, other) => other !== index),
      correct: correct - Number(index < correct),
    });
  return (
    <div className="activity-part stack">
      <TextField at={`${at}/text`} label={t("question")} />
      <FieldGroup label={t("options")} hint={t("optionsHint")}>
        {[...options.keys()].map((index) => (
          <div key={index} className="activity-answer">
            <input
              type="radio"
              name={at}
              aria-label={t("isRight", { number: index + 1 })}
              checked={index === correct}
              disabled={readOnly}
              onChange={() => set({ ...question, correct: index })}
            />
            <TextField at={`${at}/options/${index}`} label={t("option", { number: index + 1 })} hideLabel />
            <IconButton
              icon={removeIcon}
              label={t("removeOption", { number: index + 1 })}
              disabled={readOnly || options.length <= fewestOptions || index === correct}
              onClick={() => remove(index)}
            />
          </div>
        ))}
      </FieldGroup>
      {!readOnly && options.length < mostOptions && (
        <div className="activity-buttons">
          <Button size="small" icon={addIcon} onClick={() => set({ ...question, options: [...options, ""] })}>
            {t("addOption")}
          </Button>
        </div>
      )}
    </div>
  );
}
