import icon from "icons/clipboard-check.svg";
import { useState } from "react";
import { api, useLoad, useSession } from "../../../../shared/api";
import type { QualityInteraction } from "../../../../shared/api/generated";
import { type Listed, nameOf, readLists } from "../../../../shared/editing";
import { navigate } from "../../../../shared/router";
import { useFields } from "../../../../shared/state";
import {
  Button,
  Checkbox,
  Field,
  FieldGroup,
  FormDialog,
  rejectFields,
  Select,
  toast,
  WhenLoaded,
} from "../../../../shared/ui";
import { t } from "./texts";

const purposes = ["self", "other", "calibration"] as const;
type Purpose = (typeof purposes)[number];
type References = Partial<Record<"evaluation-forms" | "evaluators" | "agents", Listed[]>>;

interface Props {
  interaction: QualityInteraction;
  /** Called after an assignment that leaves the user on the page. */
  onAssigned?: () => void;
}

/** A button with which a user evaluates an interaction, or assigns it for evaluation or calibration. */
export function AssignEvaluation({ interaction, onAssigned }: Props) {
  const { user, permissions } = useSession();
  const [isOpen, setOpen] = useState(false);
  const allowed = purposes.filter((purpose) =>
    purpose === "self"
      ? permissions.includes("evaluations.score") && !interaction.agents.includes(user.id)
      : permissions.includes("evaluations.assign"),
  );
  if (allowed.length === 0 || interaction.agents.length === 0 || interaction.storage === "deleted") return null;
  return (
    <>
      <Button variant="primary" icon={icon} onClick={() => setOpen(true)}>
        {t("evaluate")}
      </Button>
      {isOpen && <AssignDialog {...{ interaction, onAssigned, allowed }} onClose={() => setOpen(false)} />}
    </>
  );
}

function AssignDialog({ interaction, allowed, onAssigned, onClose }: Props & { allowed: Purpose[]; onClose(): void }) {
  const loaded = useLoad((signal) => readLists<References>(["evaluation-forms", "evaluators", "agents"], signal), []);
  const forms = loaded.data?.["evaluation-forms"]?.filter(
    ({ division }) => !division || division === interaction.division,
  );
  const candidates = loaded.data?.evaluators?.filter(({ id }) => !interaction.agents.includes(id)) ?? [];
  const { values, set } = useFields({
    purpose: allowed[0] ?? "self",
    form: "",
    agent: interaction.agent ?? "",
    evaluator: "",
    evaluators: [] as string[],
  });
  const { purpose, evaluator, evaluators } = values;
  const form = values.form || (forms?.length === 1 && forms[0]?.id) || "";

  const submit = async () => {
    rejectFields({
      "/form": !form && t("chooseForm"),
      "/evaluator": purpose === "other" && !evaluator && t("chooseEvaluator"),
      "/evaluators": purpose === "calibration" && evaluators.length < 2 && t("chooseEvaluators"),
    });
    const body = { interaction: interaction.id, form, agent: values.agent || undefined };
    if (purpose === "self") return navigate(`/quality/evaluations/${(await api.post("/evaluations", { body })).id}`);
    if (purpose === "other") {
      await api.post("/evaluations", { body: { ...body, evaluator } });
      toast(t("assigned", { name: nameOf(candidates, evaluator) }));
    } else {
      await api.post("/calibrations", { body: { ...body, evaluators } });
      toast(t("calibrationAssigned", { count: evaluators.length }));
    }
    onAssigned?.();
  };
  const select = (name: "purpose" | "form" | "agent" | "evaluator", value: string, options: readonly Listed[]) => (
    <Select value={value} onChange={({ target }) => set(name, target.value)}>
      {!value && <option value="">{t("choose")}</option>}
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </Select>
  );
  const evaluatorChoice = ({ id, name }: Listed, errors: Readonly<Record<string, string>>) => (
    <Checkbox
      key={id}
      label={name}
      hint={errors[`/evaluators/${evaluators.indexOf(id)}`]}
      checked={evaluators.includes(id)}
      onChange={(checked) =>
        set("evaluators", checked ? [...evaluators, id] : evaluators.filter((each) => each !== id))
      }
    />
  );
  const noCandidates = candidates.length === 0 ? t("noEvaluators") : undefined;
  return (
    <FormDialog title={t("assignTitle")} submitLabel={t(`submit.${purpose}`)} onSubmit={submit} onClose={onClose}>
      {(errors) => (
        <WhenLoaded result={loaded}>
          {({ agents }) => (
            <>
              {allowed.length > 1 && (
                <Field label={t("purpose")}>
                  {select(
                    "purpose",
                    purpose,
                    allowed.map((id) => ({ id, name: t(`purpose.${id}`) })),
                  )}
                </Field>
              )}
              <Field label={t("form")} hint={forms?.length ? undefined : t("noForms")} error={errors["/form"]}>
                {select("form", form, forms ?? [])}
              </Field>
              {interaction.agents.length > 1 && (
                <Field label={t("agent")} error={errors["/agent"]}>
                  {select(
                    "agent",
                    values.agent,
                    interaction.agents.map((id) => ({ id, name: nameOf(agents, id) })),
                  )}
                </Field>
              )}
              {purpose === "other" && (
                <Field label={t("evaluator")} hint={noCandidates} error={errors["/evaluator"]}>
                  {select("evaluator", evaluator, candidates)}
                </Field>
              )}
              {purpose === "calibration" && (
                <FieldGroup
                  label={t("evaluators")}
                  hint={noCandidates ?? t("calibrationHint")}
                  error={errors["/evaluators"]}
                >
                  {candidates.map((each) => evaluatorChoice(each, errors))}
                </FieldGroup>
              )}
            </>
          )}
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
