import { useContext } from "react";
import type { ActionMap } from "../../../../shared/api/generated";
import {
  DocumentTranslations,
  type Editor,
  FlagField,
  ReferenceField,
  ReferencesField,
  Rows,
  SelectField,
  TextField,
} from "../../../../shared/editing";
import { LinkButton, Section } from "../../../../shared/ui";
import { t as areaText } from "../texts";
import { Conditions } from "./conditions";
import { type MapDraft, ofSite, type References } from "./documents";
import { usualButton } from "./OfferPreview";
import { t } from "./texts";
import { VocabularyContext } from "./vocabulary";

type Action = ActionMap["action"];

/** The fields that only some actions use. A change of the action clears the others, which would be hidden. */
const ownFields: Record<Action, (keyof ActionMap)[]> = {
  chat: ["queue", "skills", "routes", "routeByClaim"],
  bot: ["queue", "skills", "routes", "routeByClaim", "flow"],
  content: ["link"],
  lead: ["dataAction", "inputs"],
  flow: ["flow", "maxRunsPerHour", "routeByClaim"],
};
const actions = (Object.keys(ownFields) as Action[]).map((id) => [id, areaText(`action.${id}`)] as const);
const sources = [
  "email",
  "phone",
  "name",
  "segments",
  "score",
  "page",
  "utmSource",
  "utmCampaign",
  "actionMap",
] as const;

const flowsFor = (wanted: string, { flows }: References) => flows?.filter(({ kind }) => kind === wanted);

interface Props {
  editor: Editor<MapDraft>;
  references: References;
}

export function ActionFields({ editor, references }: Props) {
  const { action = "chat", flow } = editor.document;
  const clearOthers = (chosen: string) => {
    const kept = ownFields[chosen as Action];
    for (const name of ownFields[action])
      if (name === "flow" || !kept.includes(name)) editor.set(`/${name}`, undefined);
  };
  return (
    <>
      <Section title={t("what")}>
        <SelectField at="/action" label={t("action")} options={actions} onChange={clearOthers} />
        {action === "lead" ? (
          <LeadFields editor={editor} references={references} />
        ) : action === "flow" ? (
          <>
            <div className="editing-row">
              <ReferenceField
                at="/flow"
                label={t("flow")}
                hint={t("visitFlowHint")}
                among={flowsFor("visit", references)}
              />
              <TextField at="/maxRunsPerHour" label={t("maxRunsPerHour")} placeholder="1000" type="number" optional />
            </div>
            <ClaimField />
            <div>
              <LinkButton size="small" newTab to={flow ? `/automation/flows/${flow}` : "/automation/flows"}>
                {t(flow ? "openFlow" : "newFlow")}
              </LinkButton>
            </div>
          </>
        ) : (
          <>
            <div className="editing-row">
              <TextField at="/title" label={t("title")} />
              <TextField at="/button" label={t("button")} placeholder={usualButton(editor.document)} optional />
            </div>
            <TextField at="/text" label={t("text")} multiline optional />
            {action === "content" && <TextField at="/link" label={t("link")} hint={t("linkHint")} optional />}
            <DocumentTranslations originals={[editor.document.title, editor.document.text, editor.document.button]} />
          </>
        )}
      </Section>
      {(action === "chat" || action === "bot") && (
        <Section title={t("routing")} description={t(`routing.${action}`)}>
          <RoutingFields editor={editor} references={references} />
        </Section>
      )}
    </>
  );
}

function RoutingFields({ editor: { document: map }, references }: Props) {
  const segments = ofSite(references["visitor-segments"], map.site);
  const fields = new Map([
    ["customer.segment", new Set<string>()],
    ["customer.lifetimeValue", new Set<string>()],
    ...segments.map(({ id }) => [`segment.${id}`, new Set(["true"])] as const),
    ...useContext(VocabularyContext).visit,
  ]);
  return (
    <>
      <div className="editing-row">
        {map.action === "bot" && (
          <ReferenceField
            at="/flow"
            label={t("flow")}
            hint={t("flowHint")}
            among={flowsFor("conversation", references)}
          />
        )}
        <ReferenceField at="/queue" label={t("queue")} among={references.queues} />
        {map.action === "chat" && <TextField at="/maxWaitSeconds" label={t("maxWait")} type="number" />}
      </div>
      <ReferencesField at="/skills" label={t("skills")} among={references.skills} optional />
      <Rows at="/routes" title={t("routes")} noun={t("route")} blank={{ conditions: [{}] }} ordered divided>
        {(at) => (
          <div className="engagement-nested">
            <ReferenceField at={`${at}/queue`} label={t("queue")} hideLabel among={references.queues} />
            <Conditions at={`${at}/conditions`} fields={fields} />
          </div>
        )}
      </Rows>
      <ClaimField />
    </>
  );
}

function ClaimField() {
  return <FlagField at="/routeByClaim" label={t("routeByClaim")} hint={t("routeByClaimHint")} />;
}

function LeadFields({ editor, references: { "data-actions": dataActions } }: Props) {
  const inputsOf = (id?: string | null) => dataActions?.find((each) => each.id === id)?.inputs ?? [];
  const matchInputs = (id: string) => {
    const matched = inputsOf(id).flatMap(({ name, required }) => {
      const source = sources.find((each) => each.toLowerCase() === name.toLowerCase());
      return source || required ? [{ input: name, source }] : [];
    });
    if (dataActions) editor.set("/inputs", matched);
  };
  const names = inputsOf(editor.document.dataAction).map(({ name }) => name);
  const options = [[undefined, t("choose")] as const, ...sources.map((id) => [id, t(`source.${id}`)] as const)];
  return (
    <>
      <ReferenceField
        at="/dataAction"
        label={t("dataAction")}
        hint={t("dataActionHint")}
        among={dataActions}
        onChange={matchInputs}
      />
      <Rows at="/inputs" noun={t("input")}>
        {(at) => (
          <>
            <TextField at={`${at}/input`} label={t("input")} hideLabel suggestions={names} />
            <SelectField at={`${at}/source`} label={t("source")} hideLabel options={options} />
          </>
        )}
      </Rows>
    </>
  );
}
