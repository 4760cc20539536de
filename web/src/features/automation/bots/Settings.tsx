import {
  type Editor,
  EditorForm,
  FlagField,
  LanguageField,
  ReferenceField,
  ReferencesField,
  SelectField,
  TextField,
} from "../../../shared/editing";
import { Section } from "../../../shared/ui";
import { ChannelChoices, type Choices } from "./ChannelChoices";
import { defaultThreshold, type References, withRecognition } from "./documents";
import { type Draft, hasService } from "./model";
import { ServiceFields } from "./ServiceFields";
import { t } from "./texts";

const recognitions = (["examples", "languageModel", "engine", "dialogflow", "lex"] as const).map(
  (id) => [id, t(`recognition.${id}`)] as const,
);
const answerModes = (["highlight", "generate"] as const).map((id) => [id, t(`answerMode.${id}`)] as const);
const readBacks = [
  [undefined, t("readBack.ifChanging")],
  [true, t("readBack.always")],
  [false, t("readBack.never")],
] as const;
const messages = [
  "question",
  "anythingElse",
  "notUnderstood",
  "unknown",
  "nearMiss",
  "invalid",
  "noAnswer",
  "mayHelp",
  "waiting",
  "confirm",
  "whatToChange",
  "resume",
  "startAgain",
  "cancelled",
  "handOver",
  "failure",
] as const;
const words = ["source", "yes", "no"] as const;
const exits = ["somethingElse", "giveUp"] as const;
export const textNames = [...messages, ...words, ...exits];

interface SettingsProps {
  editor: Editor<Draft>;
  references: References;
  /** Set while a new bot can be put on channels. */
  channels?: Choices;
}

export function Settings({ editor, references, channels }: SettingsProps) {
  const recognition = editor.document.recognition ?? "examples";
  const isService = hasService(editor.document);
  const text = (name: (typeof textNames)[number]) => (
    <TextField key={name} at={`/texts/${name}`} label={t(`text.${name}`)} placeholder={t("standardText")} />
  );
  return (
    <div className="bots-pane">
      <EditorForm
        editor={editor}
        advanced={
          <>
            {" "}
            <div className="editing-row">
              <TextField
                at="/threshold"
                label={t("threshold")}
                hint={t("thresholdHint")}
                placeholder={String(defaultThreshold)}
                type="number"
                step={0.05}
              />
              <TextField at="/retries" label={t("retries")} hint={t("retriesHint")} type="number" placeholder="1" />
            </div>
            <Section title={t("texts")} description={t("textsAbout")}>
              {messages.map(text)}
              <div className="editing-row">{words.map(text)}</div>
              <div className="editing-row">{exits.map(text)}</div>
            </Section>
          </>
        }
      >
        {channels && (
          <Section title={t("useOnChannel")} description={t("channelsAbout")}>
            <ChannelChoices bot={editor.document} choices={channels} />
          </Section>
        )}
        <Section title={t("understanding")}>
          <div className="editing-row">
            <SelectField
              at="/recognition"
              label={t("recognition")}
              hint={t(`recognitionHint.${recognition}`)}
              options={recognitions}
              onChange={(chosen) => editor.set("", withRecognition(editor.document, chosen as Draft["recognition"]))}
            />
            <ReferenceField
              at="/provider"
              label={t("provider")}
              hint={t("providerHint")}
              among={references["model-providers"]}
              none={t("none")}
            />
          </div>
          {isService && <ServiceFields editor={editor} />}
          {(recognition === "engine" || editor.errors["/engineUrl"]) && (
            <>
              <TextField at="/engineUrl" label={t("engineUrl")} code />
              <div className="editing-row">
                <TextField at="/engineToken" label={t("engineToken")} hint={t("tokenHint")} type="password" optional />
                <TextField at="/engineTimeoutSeconds" label={t("engineTimeout")} type="number" placeholder="3" />
              </div>
            </>
          )}
          {!isService && (
            <SelectField at="/confirms" label={t("confirms")} hint={t("confirmsHint")} options={readBacks} />
          )}
        </Section>
        <Section title={t("knowledge")} description={t("knowledgeAbout")}>
          <ReferencesField at="/knowledgeBases" label={t("knowledgeBases")} among={references["knowledge-bases"]} />
          <div className="editing-row">
            <SelectField at="/answerMode" label={t("answerMode")} options={answerModes} />
            <LanguageField at="/language" />
          </div>
        </Section>
        <Section title={t("wrapUp")}>
          <ReferencesField
            at="/wrapUpCodes"
            label={t("wrapUpCodes")}
            hint={t("wrapUpCodesHint")}
            among={references["wrap-up-codes"]}
          />
          <FlagField at="/summary" label={t("summary")} hint={t("summaryHint")} />
        </Section>
      </EditorForm>
    </div>
  );
}
