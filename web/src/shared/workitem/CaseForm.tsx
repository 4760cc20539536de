import saveIcon from "icons/check2.svg";
import { useState } from "react";
import { useAction, useSession } from "../api";
import { Facts } from "../conversation";
import { useStore } from "../state";
import { Banner, Button, Field, Form, toast, useCommands } from "../ui";
import { CaseDrafts } from "./CaseDrafts";
import { CaseInput } from "./CaseInput";
import { caseFacts, definitionsOf, displayValue, labelFor, storedTexts } from "./caseValues";
import { Panel } from "./Panel";
import type { ItemProps } from "./requests";
import { t } from "./texts";

/** The item's attributes: a form for a user who may change them or has unsaved edits, and otherwise text. */
export function CaseForm(props: ItemProps) {
  const { item, worktype, canEdit } = props;
  const drafts = CaseDrafts.of(useSession().user.id);
  useStore(drafts.edits);
  const facts = caseFacts(item, worktype);
  const hasFields = facts.length > 0 || !!worktype?.attributes?.length;
  return (
    <Panel title={t("caseData")}>
      {(canEdit && hasFields) || drafts.pending(item).length > 0 ? (
        <Fields drafts={drafts} {...props} />
      ) : facts.length > 0 ? (
        <Facts facts={facts} />
      ) : (
        <p className="muted">{t("noCaseData")}</p>
      )}
    </Panel>
  );
}

function Fields({ drafts, ...props }: ItemProps & { drafts: CaseDrafts }) {
  const { item, worktype, canEdit } = props;
  const pending = drafts.pending(item);
  const stored = storedTexts(item);
  // An error no longer applies once the edit that was submitted has changed.
  const [submitted, setSubmitted] = useState(pending);
  const unchanged = pending.filter((edit) =>
    submitted.some(({ name, text, base }) => name === edit.name && text === edit.text && base === edit.base),
  );
  const save = useAction(async () => {
    if (!canEdit || pending.length === 0) return;
    setSubmitted(pending);
    await drafts.save(props);
    toast(t("saved"));
  });
  const command = { id: "workitem.save", label: t("saveCaseData"), group: t("workItem"), icon: saveIcon };
  useCommands(canEdit ? [{ ...command, shortcut: "mod+s", run: save.run }] : []);
  const declared = worktype?.attributes ?? [];
  return (
    <Form onSubmit={save.run} error={unchanged.length === submitted.length ? save.error : undefined}>
      <div className="workitem-fields">
        {definitionsOf(worktype, [...stored.keys(), ...pending.map(({ name }) => name)]).map((attribute) => {
          const { name } = attribute;
          const edit = pending.find((each) => each.name === name);
          const error = edit && unchanged.includes(edit) ? save.fieldErrors[`/attributes/${name}`] : undefined;
          return (
            <div key={name} data-edited={!!edit}>
              <Field label={labelFor(attribute)} error={error}>
                <CaseInput
                  attribute={attribute}
                  value={edit?.text ?? stored.get(name) ?? ""}
                  readOnly={!canEdit || (declared.length > 0 && !declared.includes(attribute))}
                  onChange={(text) => drafts.edit(item, name, text)}
                />
              </Field>
              {edit?.isInConflict && canEdit && (
                <Conflict
                  value={displayValue(stored.get(name) ?? "", attribute)}
                  onKeep={() => drafts.edit(item, name, edit.text, { overwrite: true })}
                  onYield={() => drafts.discard(item.id, name)}
                />
              )}
            </div>
          );
        })}
      </div>
      {pending.length > 0 && (
        <div className="workitem-save row">
          <p className="muted">{canEdit ? t("unsaved", { count: pending.length }) : t("cannotSave")}</p>
          <Button onClick={() => drafts.discard(item.id)}>{t("discard")}</Button>
          <Button type="submit" variant="primary" disabled={!canEdit} busy={save.busy}>
            {t("save")}
          </Button>
        </div>
      )}
    </Form>
  );
}

function Conflict({ value, onKeep, onYield }: { value: string; onKeep: () => void; onYield: () => void }) {
  const choices = (
    <div className="row">
      <Button size="small" onClick={onKeep}>
        {t("keepMine")}
      </Button>
      <Button size="small" onClick={onYield}>
        {t("useTheirs")}
      </Button>
    </div>
  );
  return (
    <Banner tone="warning" action={choices}>
      {value ? t("changedMeanwhile", { value }) : t("clearedMeanwhile")}
    </Banner>
  );
}
