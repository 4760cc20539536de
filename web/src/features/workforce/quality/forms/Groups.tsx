import upIcon from "icons/arrow-up.svg";
import templateIcon from "icons/journal-plus.svg";
import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useContext } from "react";
import type { EvaluationGroup } from "../../../../shared/api/generated";
import { FlagField, FormContext, Rows, SelectField, TextField, useValue } from "../../../../shared/editing";
import { Badge, Banner, Button, IconButton, Menu, MenuItem } from "../../../../shared/ui";
import { formatScore } from "../sheet/Sheet";
import { weightsOf } from "../sheet/scoring";
import { newQuestion, type References, templateNames } from "./model";
import { QuestionFields } from "./QuestionFields";
import { t } from "./texts";

const defaultAnswers = (["empty", "highest", "notApplicable"] as const).map((id) => [id, t(`default.${id}`)] as const);

export function Groups({ references }: { references: References }) {
  const { value: groups = [], error, readOnly, set } = useValue<EvaluationGroup[]>("/groups");
  const form = useContext(FormContext);
  const weights = weightsOf(groups);
  return (
    <>
      {error && (
        <Banner tone="danger">
          {t("groups")}: {error}
        </Banner>
      )}
      {[...groups.entries()].map(([index, group]) => {
        const [at, number] = [`/groups/${index}`, index + 1];
        const others = groups.filter((other) => other !== group);
        const moveUp = () => set([...others.slice(0, index - 1), group, ...others.slice(index - 1)]);
        return (
          <section key={index} className="ui-section stack quality-form-group" aria-label={t("group", { number })}>
            <header className="row">
              <h2 className="truncate">{group.name || t("group", { number })}</h2>
              <Badge tone="accent">{t("share", { share: formatScore(weights[index]) })}</Badge>
              {!readOnly && (
                <div className="row">
                  <IconButton
                    icon={upIcon}
                    label={t("moveGroupUp", { number })}
                    disabled={index === 0}
                    onClick={moveUp}
                  />
                  <IconButton
                    icon={removeIcon}
                    label={t("removeGroup", { number })}
                    disabled={others.length === 0}
                    onClick={() => set(others)}
                  />
                </div>
              )}
            </header>
            <div className="editing-row">
              <TextField at={`${at}/name`} label={t("groupName")} />
              <TextField at={`${at}/weight`} label={t("weight")} type="number" placeholder={t("automatic")} />
              <SelectField at={`${at}/defaultAnswer`} label={t("defaultAnswer")} options={defaultAnswers} />
            </div>
            <FlagField at={`${at}/allowsNotApplicable`} label={t("groupAllowsNotApplicable")} />
            <div className="quality-form-questions">
              <Rows at={`${at}/questions`} noun={t("question")} blank={newQuestion()} ordered divided>
                {(question) => <QuestionFields at={question} references={references} />}
              </Rows>
              {!readOnly && (
                <Menu
                  label={t("fromTemplate")}
                  trigger={(attributes) => (
                    <Button size="small" variant="ghost" icon={templateIcon} {...attributes}>
                      {t("fromTemplate")}
                    </Button>
                  )}
                >
                  {templateNames.map((name) => (
                    <MenuItem
                      key={name}
                      onSelect={() => form.set(`${at}/questions`, [...group.questions, newQuestion(name)])}
                    >
                      {t(`template.${name}`)}
                    </MenuItem>
                  ))}
                </Menu>
              )}
            </div>
          </section>
        );
      })}
      {!readOnly && (
        <div className="row">
          <Button icon={addIcon} onClick={() => set([...groups, { name: "", questions: [newQuestion()] }])}>
            {t("addGroup")}
          </Button>
          <small className="muted">{t("weightsHint")}</small>
        </div>
      )}
    </>
  );
}
