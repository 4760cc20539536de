import type { ReactNode } from "react";
import { api, useLoad } from "../../../../shared/api";
import {
  type Editor,
  FlagField,
  ReferenceField,
  ReferencesField,
  SelectField,
  TextField,
  useValue,
} from "../../../../shared/editing";
import { Field, Section, Switch, TimeZoneInput } from "../../../../shared/ui";
import { type ActionName, actionNames, type Draft, hasQuota, type References } from "./model";
import { t } from "./texts";

const periods = (["week", "day", "month"] as const).map((id) => [id, t(`per.${id}`)] as const);

const senderKinds = ["mailboxes", "smpp-numbers", "twilio-numbers"];

const initialValues: Record<ActionName, unknown> = {
  retain: {},
  screens: { monitors: 1, days: 30 },
  evaluation: { form: "", evaluators: [], count: 2 },
  calibration: { form: "", evaluators: [], count: 1 },
  scoring: { form: "", showsAgents: true },
  survey: { form: "", account: "", linkDays: 14, quietDays: 7 },
  export: true,
  delete: true,
};

export function Actions({ editor, references }: { editor: Editor<Draft>; references: References }) {
  const { document, errors, readOnly, set } = editor;
  const chosen = actionNames.filter((name) => document[name]);
  const settings: Partial<Record<ActionName, ReactNode>> = {
    retain: (
      <div className="editing-row">
        <TextField at="/retain/archiveAfterDays" label={t("archiveAfter")} type="number" placeholder={t("never")} />
        <TextField at="/retain/days" label={t("deleteAfter")} type="number" placeholder={t("never")} />
      </div>
    ),
    screens: (
      <>
        <div className="editing-row">
          <TextField at="/screens/monitors" label={t("monitors")} type="number" placeholder="1" />
          <TextField at="/screens/days" label={t("deleteAfter")} type="number" placeholder="30" />
        </div>
        <FlagField at="/screens/includesWrapUp" label={t("includesWrapUp")} />
        <FlagField at="/screens/automatic" label={t("automatic")} hint={t("automaticHint")} />
        <FlagField at="/screens/alertsIfMissing" label={t("alertsIfMissing")} />
      </>
    ),
    evaluation: <Assignment name="evaluation" references={references} />,
    calibration: <Assignment name="calibration" references={references} />,
    scoring: (
      <>
        <ReferenceField
          at="/scoring/form"
          label={t("form")}
          hint={t("formHint")}
          among={references["evaluation-forms"]}
        />
        <FlagField at="/scoring/showsAgents" label={t("showsAgents")} hint={t("showsAgentsHint")} />
      </>
    ),
    survey: <Survey references={references} />,
  };
  // Deletion excludes every other action.
  const isExcluded = (name: ActionName) =>
    !document[name] && (name === "delete" ? chosen.length > 0 : !!document.delete);
  return (
    <Section title={t("whatHappens")}>
      {errors["/delete"] && chosen.length === 0 && <p className="ui-field-error">{t("chooseAction")}</p>}
      {actionNames.map((name) => (
        <fieldset
          key={name}
          className="quality-policy-action"
          aria-label={t(`action.${name}`)}
          data-invalid={!!errors["/delete"] && chosen.length === 0}
        >
          <Switch
            label={t(`action.${name}`)}
            hint={t(`action.${name}.hint`)}
            checked={!!document[name]}
            disabled={readOnly || isExcluded(name)}
            onChange={(on) => set(`/${name}`, on ? initialValues[name] : undefined)}
          />
          {document[name] && settings[name] && <div className="stack">{settings[name]}</div>}
        </fieldset>
      ))}
      {hasQuota(document) && (
        <Field label={t("timeZone")} error={errors["/timeZone"]}>
          <TimeZoneInput
            value={document.timeZone ?? ""}
            placeholder="UTC"
            readOnly={readOnly}
            onChange={({ target }) => set("/timeZone", target.value || undefined)}
          />
        </Field>
      )}
    </Section>
  );
}

function Assignment({ name, references }: { name: "evaluation" | "calibration"; references: References }) {
  const { value: count } = useValue<number>(`/${name}/count`);
  return (
    <>
      <div className="editing-row">
        <ReferenceField
          at={`/${name}/form`}
          label={t("form")}
          hint={t("formHint")}
          among={references["evaluation-forms"]}
        />
        <TextField
          at={`/${name}/count`}
          label={t(`count.${name}`)}
          hint={count ? t("quotaHint") : undefined}
          type="number"
          placeholder={t("everyOne")}
        />
        {!!count && <SelectField at={`/${name}/per`} label={t("per")} options={periods} />}
      </div>
      <ReferencesField at={`/${name}/evaluators`} label={t("evaluators")} among={references.evaluators} />
    </>
  );
}

function Survey({ references }: { references: References }) {
  const channels = useLoad((signal) => api.get("/channels", { signal }), []);
  const senders = (channels.data?.items ?? [])
    .filter(({ kind }) => senderKinds.includes(kind))
    .map(({ kind, id, name, address }) => ({ id: `${kind}/${id}`, name: `${name} (${address})` }));
  const accounts = channels.error === undefined ? senders : undefined;
  return (
    <>
      <div className="editing-row">
        <ReferenceField at="/survey/form" label={t("surveyForm")} among={references["survey-forms"]} />
        <ReferenceField
          at="/survey/account"
          label={t("account")}
          hint={t(accounts ? "accountHint" : "accountIdHint")}
          among={accounts}
        />
        <ReferenceField
          at="/survey/template"
          label={t("template")}
          among={references["notification-templates"]}
          none={t("standardText")}
        />
      </div>
      <div className="editing-row">
        <TextField at="/survey/linkDays" label={t("linkDays")} type="number" placeholder="14" />
        <TextField at="/survey/quietDays" label={t("quietDays")} type="number" placeholder="7" />
        <TextField at="/order" label={t("order")} hint={t("orderHint")} type="number" placeholder="100" />
      </div>
      <FlagField at="/survey/onlyIfRequested" label={t("onlyIfRequested")} hint={t("onlyIfRequestedHint")} />
    </>
  );
}
