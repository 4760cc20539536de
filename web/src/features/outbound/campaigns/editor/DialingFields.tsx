import { useContext } from "react";
import type { ContactList, DialingSettings } from "../../../../shared/api/generated";
import {
  FormContext,
  LanguageTagField,
  ReferenceField,
  SelectField,
  selfServiceFlows,
  TextField,
} from "../../../../shared/editing";
import { attemptResults } from "../../../../shared/text";
import { Checkbox, Section } from "../../../../shared/ui";
import { modes, type References } from "../documents";
import { t as campaignText } from "../texts";
import { AlternativeField, columnsHint, NumberField } from "./controls";
import { detectsMachines, fitted } from "./drafts";
import { t } from "./texts";

interface DialingProps {
  dialing: DialingSettings;
  list?: ContactList;
  references: References;
}

const retried = ["noAnswer", "busy", "failed", "machine", "abandoned"] as const;

const placeholders = (list?: ContactList) => columnsHint(list, (name) => `{{${name}}}`);

/** Returns a function that changes settings on which others depend. */
function useChange(dialing: DialingSettings) {
  const { set } = useContext(FormContext);
  return (change: Partial<DialingSettings>) => set("/dialing", fitted({ ...dialing, ...change }));
}

export function DialingFields(props: DialingProps) {
  const { dialing } = props;
  const { mode } = dialing;
  const change = useChange(dialing);
  const isAgentless = mode === "agentless";
  return (
    <>
      <Section title={t("dialing")}>
        <SelectField
          at="/dialing/mode"
          label={t("mode")}
          hint={t(`mode.${mode}`)}
          options={modes.map((each) => [each, campaignText(`mode.${each}`)])}
          onChange={(chosen) => change({ mode: chosen as typeof mode })}
        />
        <div className="editing-row">
          <TextField at="/dialing/callerId" label={t("callerId")} hint={t("callerIdHint")} />
          <TextField at="/dialing/callerName" label={t("callerName")} optional />
        </div>
        {isAgentless && <NumberField at="/dialing/lines" label={t("lines")} hint={t("linesHint")} />}
      </Section>
      {isAgentless ? <PersonFields {...props} /> : <AgentFields {...props} />}
      {mode !== "preview" && <MachineFields {...props} />}
    </>
  );
}

/** The settings of calls whose defaults suit most campaigns. */
export function RareDialingFields(props: DialingProps) {
  const {
    dialing: { mode },
    references,
  } = props;
  const isAutomatic = mode !== "preview";
  const canAbandon = isAutomatic && mode !== "agentless";
  return (
    <>
      <Section title={t("pacing")}>
        <div className="editing-row">
          <NumberField at="/dialing/ringSeconds" label={t("ringSeconds")} hint={t("ringSecondsHint")} />
          {canAbandon && <NumberField at="/dialing/lines" label={t("lines")} hint={t("linesHint")} optional />}
        </div>
        {mode !== "agentless" && (
          <div className="editing-row">
            <NumberField at="/dialing/priority" label={t("priority")} hint={t("priorityHint")} />
            <NumberField at="/dialing/reservedAgents" label={t("reservedAgents")} hint={t("reservedAgentsHint")} />
            <NumberField
              at="/dialing/previewSeconds"
              label={t("previewSeconds")}
              hint={t(mode === "preview" ? "previewSecondsHint" : "previewSecondsOtherHint")}
              optional
            />
          </div>
        )}
      </Section>
      {canAbandon && <AbandonFields {...props} />}
      {isAutomatic && (
        <Section title={t("speech")}>
          <div className="editing-row">
            <LanguageTagField at="/dialing/language" label={t("language")} />
            <ReferenceField
              at="/dialing/speechProvider"
              label={t("voice")}
              among={references["model-providers"]}
              none={t("builtInVoice")}
            />
          </div>
        </Section>
      )}
      <Section title={t("retries")} description={t("retriesAbout")}>
        <div className="editing-row campaigns-retries">
          {retried
            .filter((result) => (result !== "abandoned" || canAbandon) && (result !== "machine" || isAutomatic))
            .map((result) => (
              <NumberField key={result} at={`/dialing/retryMinutes/${result}`} label={attemptResults[result]} />
            ))}
        </div>
      </Section>
    </>
  );
}

function AgentFields({ references }: DialingProps) {
  return (
    <Section title={t("agents")}>
      <div className="editing-row">
        <ReferenceField at="/queue" label={t("queue")} hint={t("queueHint")} among={references.queues} />
        <ReferenceField at="/script" label={t("script")} among={references["agent-scripts"]} none={t("queuesScript")} />
      </div>
    </Section>
  );
}

function PersonFields({ dialing, list, references }: DialingProps) {
  return (
    <Section title={t("person")}>
      <AlternativeField
        label={t("hears")}
        usual={["/dialing/message", t("aMessage")]}
        other={["/dialing/flow", t("aFlow")]}
      />
      {typeof dialing.flow === "string" ? (
        <ReferenceField at="/dialing/flow" label={t("flow")} among={selfServiceFlows(references.flows)} />
      ) : (
        <>
          <TextField
            at="/dialing/message"
            label={t("message")}
            hint={[t("messageHint"), placeholders(list)].join(" ")}
            multiline
          />
          <TextField at="/dialing/transferNumber" label={t("transferNumber")} hint={t("transferNumberHint")} optional />
        </>
      )}
      <ReferenceField
        at="/queue"
        label={t("queue")}
        hint={t("fallbackQueueHint")}
        among={references.queues}
        none={t("none")}
      />
    </Section>
  );
}

function AbandonFields({ dialing: { mode } }: DialingProps) {
  const isPaced = mode !== "progressive";
  return (
    <Section title={t("abandons")} description={t("abandonsAbout")}>
      <div className="editing-row">
        <NumberField at="/dialing/abandonSeconds" label={t("abandonSeconds")} />
        {isPaced && (
          <NumberField
            at="/dialing/abandonPercent"
            label={t("abandonPercent")}
            hint={t("abandonPercentHint")}
            step={0.1}
          />
        )}
        {isPaced && (
          <NumberField at="/dialing/minimumAgents" label={t("minimumAgents")} hint={t("minimumAgentsHint")} />
        )}
      </div>
      <TextField
        at="/dialing/abandonMessage"
        label={t("abandonMessage")}
        hint={t("abandonMessageHint")}
        placeholder={t("standardApology")}
        multiline
      />
    </Section>
  );
}

function MachineFields({ dialing, list, references }: DialingProps) {
  const { readOnly } = useContext(FormContext);
  const change = useChange(dialing);
  const { mode, onMachine, message, flow } = dialing;
  const detects = detectsMachines(dialing);
  const actions = (["hangUp", "message", "flow", "agent"] as const).filter(
    (each) => each !== "agent" || mode !== "agentless",
  );
  return (
    <Section title={t("machines")}>
      <Checkbox
        label={t("detectsMachines")}
        hint={t("detectsMachinesHint")}
        checked={detects}
        disabled={readOnly}
        onChange={(checked) => change({ detectsMachines: checked })}
      />
      {detects && (
        <SelectField
          at="/dialing/onMachine"
          label={t("onMachine")}
          options={actions.map((each) => [each, t(`onMachine.${each}`)])}
          onChange={(chosen) => change({ detectsMachines: true, onMachine: chosen as typeof onMachine })}
        />
      )}
      {detects && mode !== "agentless" && onMachine !== "agent" && (
        <NumberField
          at="/dialing/machineErrorPercent"
          label={t("machineError")}
          hint={t("machineErrorHint")}
          step={0.1}
          optional={onMachine !== "hangUp"}
        />
      )}{" "}
      {onMachine === "message" && (
        <TextField
          at="/dialing/machineMessage"
          label={t("machineMessage")}
          hint={placeholders(list)}
          placeholder={message ?? undefined}
          optional={!!message}
          multiline
        />
      )}
      {onMachine === "flow" && (
        <ReferenceField
          at="/dialing/machineFlow"
          label={t("machineFlow")}
          among={selfServiceFlows(references.flows)}
          none={flow ? t("sameFlow") : undefined}
        />
      )}
    </Section>
  );
}
