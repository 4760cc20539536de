import deleteIcon from "icons/trash.svg";
import { useEffect, useRef, useState } from "react";
import type { BotIntent } from "../../../shared/api/generated";
import {
  type Editor,
  nameOf,
  PhrasesField,
  ReferenceField,
  Rows,
  SelectField,
  suggestId,
  TextField,
} from "../../../shared/editing";
import { Advanced, Button, ConfirmDialog, Section } from "../../../shared/ui";
import { CardFields } from "./CardFields";
import type { References } from "./documents";
import { type Draft, hasService, intentsOf, positionOf, titleOf, unusedId } from "./model";
import { SlotFields } from "./SlotFields";
import { t } from "./texts";

interface IntentFormProps {
  editor: Editor<Draft>;
  references: References;
  intent: BotIntent;
  position: number;
  onPasteTable: (text: string) => void;
}

export function IntentForm({ editor, references, intent, position, onPasteTable }: IntentFormProps) {
  const { document: bot } = editor;
  const at = `/intents/${position}`;
  const [isDeleting, setDeleting] = useState(false);
  const isService = hasService(bot);
  const others = intentsOf(bot).filter((each) => each !== intent);
  const codes = (bot.wrapUpCodes ?? []).map((id) => ({ id, name: nameOf(references["wrap-up-codes"], id) }));

  // The ID of an intent that has just been added follows its label, until it is edited or saved.
  const [isFresh, setFresh] = useState(!intent.label && !intent.examples?.length);
  const followsLabel = isFresh && positionOf(editor.stored, intent.id) !== position;
  const followLabel = (label: string) =>
    followsLabel && editor.set(`${at}/id`, unusedId({ intents: others }, suggestId(label) || "new-intent"));
  const names = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (followsLabel) names.current?.querySelector("input")?.focus();
  }, [followsLabel]);

  return (
    <>
      <Section title={t("intent")} description={isService ? t("service.intentAbout") : undefined}>
        <div ref={names} className="editing-row">
          <TextField at={`${at}/label`} label={t("label")} hint={t("labelHint")} optional onChange={followLabel} />
        </div>
        <TextField at={`${at}/description`} label={t("description")} placeholder={t("descriptionHint")} optional />
        {!isService && (
          <PhrasesField
            at={`${at}/examples`}
            label={t("examples")}
            noun={t("example")}
            hint={t("examplesHint")}
            onPasteTable={onPasteTable}
          />
        )}
        <Advanced>
          <TextField at={`${at}/id`} label={t("id")} hint={t("idHint")} code onChange={() => setFresh(false)} />
        </Advanced>
      </Section>
      <Section title={t("slots")} description={t(isService ? "service.slotsAbout" : "slotsAbout")}>
        <Rows
          at={`${at}/slots`}
          noun={t("slot")}
          blank={{ type: "text", prompt: isService ? t("service.prompt") : undefined }}
          ordered
          divided
        >
          {(slot) => <SlotFields at={slot} hasDescription={bot.recognition === "languageModel"} isAsked={!isService} />}
        </Rows>
      </Section>
      <Section
        title={t("completion")}
        description={isService ? undefined : t("completionAbout", { example: "{{order}}" })}
      >
        {!isService && (
          <>
            <SelectField
              at={`${at}/confirms`}
              label={t("readBack")}
              hint={t("readBackHint")}
              options={[
                [undefined, t(`readBack.bot.${bot.confirms ?? "default"}`)],
                [true, t("readBack.always")],
                [false, t("readBack.never")],
              ]}
            />
            <TextField at={`${at}/confirmation`} label={t("confirmation")} hint={t("confirmationHint")} optional />
            <TextField at={`${at}/reply`} label={t("reply")} hint={t("replyHint")} optional multiline />
            {(!!intent.reply || !!intent.cards?.length) && (
              <CardFields
                at={`${at}/cards`}
                targets={others.map((each) => [each.id, t("startsIntent", { title: titleOf(each) })])}
              />
            )}
          </>
        )}
        <ReferenceField
          at={`${at}/wrapUpCode`}
          label={t("wrapUpCode")}
          hint={t("wrapUpCodeHint")}
          among={codes}
          none={t("defaultCode")}
        />
      </Section>
      {!editor.readOnly && (
        <div>
          <Button icon={deleteIcon} onClick={() => setDeleting(true)}>
            {t("deleteIntent")}
          </Button>
        </div>
      )}
      {isDeleting && (
        <ConfirmDialog
          title={t("deleteIntentTitle", { title: titleOf(intent) })}
          description={t("deleteIntentHint")}
          confirmLabel={t("deleteIntent")}
          danger
          onConfirm={() => editor.set("/intents", others)}
          onClose={() => setDeleting(false)}
        />
      )}
    </>
  );
}
