import type { CopilotRule } from "../../../shared/api/generated";
import { nameOf, ReferenceField, SelectField, useValue } from "../../../shared/editing";
import { Banner, Field, Select } from "../../../shared/ui";
import { ArticleField } from "./ArticleField";
import type { Draft, References } from "./documents";
import { t } from "./texts";
import type { BrokenRule } from "./useBrokenRules";

const events = (["start", "transfer", "intent", "end"] as const).map((id) => [id, t(`when.${id}`)] as const);
const kinds = ["article", "response", "script"] as const;

interface RuleFieldsProps {
  at: string;
  copilot: Draft;
  references: References;
  broken: readonly BrokenRule[];
}

export function RuleFields({ at, copilot, references, broken }: RuleFieldsProps) {
  const { value: rule, error, readOnly, set } = useValue<CopilotRule>(at);
  if (!rule) return null;
  const { when, intent, queue } = rule;
  // A kind that has just been chosen is an empty text.
  const kind = kinds.find((each) => typeof rule[each] === "string") ?? "article";
  const keepKind = (id: string) => id || set({ when, intent, queue, [kind]: "" });
  const intents = references.bots?.find(({ id }) => id === copilot.bot)?.intents;
  const pages = references["agent-scripts"]?.find(({ id }) => id === rule.script)?.pages;
  const flaw = broken.find((each) => JSON.stringify(each.rule) === JSON.stringify(rule));
  return (
    <div className="copilots-rule stack">
      {flaw && <Banner tone="warning">{t("broken", { detail: flaw.detail })}</Banner>}
      <div className="editing-row">
        <SelectField
          at={`${at}/when`}
          label={t("when")}
          options={events}
          onChange={(chosen) => set({ ...rule, when: chosen as CopilotRule["when"], intent: undefined })}
        />
        {when === "intent" && (
          <ReferenceField
            at={`${at}/intent`}
            label={t("intent")}
            hint={copilot.bot ? undefined : t("needsBot")}
            among={references.bots && (intents ?? []).map(({ id, label }) => ({ id, name: label ?? id }))}
          />
        )}
        <ReferenceField
          at={`${at}/queue`}
          label={t("queue")}
          among={(copilot.queues ?? []).map((id) => ({ id, name: nameOf(references.queues, id) }))}
          none={t("anyQueue")}
        />
      </div>
      <div className="editing-row">
        <Field label={t("suggest")} error={error && t("chooseTarget")}>
          <Select
            value={kind}
            disabled={readOnly}
            onChange={({ target }) => set({ when, intent, queue, [target.value]: "" })}
          >
            {kinds.map((each) => (
              <option key={each} value={each}>
                {t(`suggest.${each}`)}
              </option>
            ))}
          </Select>
        </Field>
        {kind === "article" && (
          <>
            <ReferenceField
              at={`${at}/knowledgeBase`}
              label={t("knowledgeBase")}
              among={references["knowledge-bases"]}
              onChange={(id) => set({ when, intent, queue, knowledgeBase: id || undefined })}
            />
            <ArticleField at={`${at}/article`} base={rule.knowledgeBase ?? ""} />
          </>
        )}
        {kind === "response" && (
          <ReferenceField
            at={`${at}/response`}
            label={t("response")}
            among={references["standard-responses"]}
            onChange={keepKind}
          />
        )}
        {kind === "script" && (
          <>
            <ReferenceField
              at={`${at}/script`}
              label={t("script")}
              among={references["agent-scripts"]}
              onChange={(script) => set({ when, intent, queue, script })}
            />
            <ReferenceField
              at={`${at}/page`}
              label={t("page")}
              among={references["agent-scripts"] && (pages ?? []).map(({ id, title }) => ({ id, name: title ?? id }))}
              none={t("firstPage")}
            />
          </>
        )}
      </div>
    </div>
  );
}
