import type { BotSlot } from "../../../shared/api/generated";
import { FlagField, Rows, SelectField, TextField, useValue, WordsField } from "../../../shared/editing";
import { labelOf } from "../../../shared/text";
import { CardFields } from "./CardFields";
import { t } from "./texts";

const types = (["text", "number", "amount", "date", "time", "list", "pattern", "email", "phone", "yesNo"] as const).map(
  (type) => [type, t(`type.${type}`)] as const,
);

interface SlotProps {
  at: string;
  hasDescription: boolean;
  /** False if a service asks for the value. */
  isAsked: boolean;
}

export function SlotFields({ at, hasDescription, isAsked }: SlotProps) {
  const { value: slot, set } = useValue<BotSlot>(at);
  if (!slot) return null;
  const changeType = (chosen: string) => {
    const type = chosen as BotSlot["type"];
    set({ ...slot, type, values: type === "list" ? [{ value: "" }] : [], formats: [], cards: undefined });
  };
  return (
    <div className="bots-slot stack">
      <div className="editing-row">
        <TextField at={`${at}/name`} label={t("name")} code />
        <SelectField at={`${at}/type`} label={t("type")} options={types} onChange={changeType} />
      </div>
      <TextField at={`${at}/prompt`} label={t("prompt")} hint={isAsked ? undefined : t("service.promptHint")} />
      {isAsked && (
        <TextField at={`${at}/label`} label={t("slotLabel")} placeholder={labelOf(slot.name ?? "")} optional />
      )}
      {hasDescription && (
        <TextField at={`${at}/description`} label={t("description")} hint={t("slotDescriptionHint")} optional />
      )}
      {slot.type === "list" && (
        <Rows at={`${at}/values`} title={t("values")} noun={t("value")}>
          {(value) => (
            <>
              <TextField at={`${value}/value`} label={t("value")} hideLabel />
              <WordsField at={`${value}/synonyms`} label={t("synonyms")} placeholder={t("synonymsHint")} hideLabel />
            </>
          )}
        </Rows>
      )}
      {isAsked && (slot.type === "list" || !!slot.cards?.length) && (
        <CardFields
          at={`${at}/cards`}
          targets={(slot.values ?? [])
            .filter(({ value }) => value)
            .map(({ value }) => [value, t("answersWith", { value })])}
        />
      )}
      <div className="editing-row">
        {slot.type === "pattern" && (
          <WordsField at={`${at}/formats`} label={t("formats")} placeholder="ORD-######" hint={t("formatsHint")} />
        )}
        {isAsked && <WordsField at={`${at}/cues`} label={t("cues")} hint={t("cuesHint")} optional />}
      </div>
      <FlagField
        at={`${at}/sensitive`}
        label={t("sensitive")}
        hint={t(isAsked ? "sensitiveHint" : "service.sensitiveHint")}
      />
      {isAsked && <FlagField at={`${at}/optional`} label={t("optionalSlot")} hint={t("optionalSlotHint")} />}
    </div>
  );
}
