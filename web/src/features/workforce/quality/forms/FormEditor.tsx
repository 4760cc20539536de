import copyIcon from "icons/files.svg";
import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { EvaluationGroup, ScoreSheet } from "../../../../shared/api/generated";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  newId,
  PublishState,
  ReferenceField,
  useEditor,
  VersionList,
} from "../../../../shared/editing";
import { navigate } from "../../../../shared/router";
import { Banner, Button, ConfirmDialog, IconButton, Tabs, toast, WhenLoaded } from "../../../../shared/ui";
import { formKind } from "../kinds";
import { Sheet } from "../sheet/Sheet";
import { completed, defaultAnswers } from "../sheet/scoring";
import { Groups } from "./Groups";
import { type Draft, fingerprint, type References } from "./model";
import { t } from "./texts";
import "./forms.css";

const tabs = (["preview", "versions"] as const).map((id) => ({ id, label: t(id) }));

export function FormEditor({ initial, references }: EditorProps<Draft, References>) {
  const editor = useEditor(formKind, initial);
  const { id, isNew, isChanged, readOnly, document, stored } = editor;
  const path = { id };
  const versions = useLoad(
    async (signal) => (isNew ? [] : (await api.get("/evaluation-forms/{id}/versions", { path, signal })).items),
    [],
  );
  const [tab, setTab] = useState<"preview" | "versions">("preview");
  const [shown, setShown] = useState<number>();
  const [isPublishing, setPublishing] = useState(false);
  const live = versions.data?.[0];
  const isLive = !!live && fingerprint(live.form) === fingerprint(stored);
  const formOf = (number?: number) => versions.data?.find(({ version }) => version === number)?.form;

  const publish = async () => {
    await api.post("/evaluation-forms/{id}/publish", { path });
    versions.reload();
    toast(t("published"));
  };
  const rollBack = async (version: number) => {
    await api.put("/evaluation-forms/{id}", { path, body: formOf(version) ?? stored });
    await editor.reload();
    await publish();
  };
  const show = (version: number) => {
    setShown(version);
    setTab("preview");
  };

  const actions = !isNew && (
    <>
      <div className="quality-form-extras row">
        {" "}
        {versions.data && <PublishState state={isLive ? "published" : "changed"} publishedVersion={live?.version} />}
        <IconButton
          icon={copyIcon}
          label={t("duplicate")}
          onClick={() => navigate(`${formKind.path}/${newId}?copy=${id}`)}
        />
      </div>
      {!isLive && versions.data && (
        <Button disabled={isChanged} title={isChanged ? t("saveFirst") : undefined} onClick={() => setPublishing(true)}>
          {t("publish")}
        </Button>
      )}
    </>
  );
  const provider = (
    <ReferenceField
      at="/provider"
      label={t("provider")}
      hint={t("providerHint")}
      among={references["model-providers"]}
      none={t("none")}
    />
  );
  return (
    <EditorPage editor={editor} actions={actions}>
      <div className="editing-split">
        <EditorForm editor={editor} general={provider}>
          <Groups references={references} />
        </EditorForm>
        <aside className="editing-aside quality-form-aside" aria-label={t("views")}>
          <Tabs label={t("views")} tabs={tabs} selected={tab} onSelect={setTab}>
            {tab === "preview" && shown !== undefined && (
              <Banner
                flush
                action={
                  <Button size="small" onClick={() => setShown(undefined)}>
                    {t("showDraft")}
                  </Button>
                }
              >
                {t("showingVersion", { version: shown })}
              </Banner>
            )}
            {tab === "preview" && <Preview key={shown} groups={completed((formOf(shown) ?? document).groups)} />}
            {tab === "versions" && (
              <WhenLoaded result={versions}>
                {(all) => (
                  <VersionList
                    versions={all.map((each) => ({ ...each, publishedAt: each.time }))}
                    selected={shown}
                    onSelect={show}
                    onRollBack={readOnly || isChanged ? undefined : rollBack}
                  />
                )}
              </WhenLoaded>
            )}
          </Tabs>
        </aside>
      </div>
      {isPublishing && (
        <ConfirmDialog
          title={t("publishTitle", { version: (live?.version ?? 0) + 1 })}
          description={t("publishHint")}
          confirmLabel={t("publish")}
          onConfirm={publish}
          onClose={() => setPublishing(false)}
        />
      )}
    </EditorPage>
  );
}

/** The form as an evaluator sees it. Its answers are not stored. */
function Preview({ groups }: { groups: EvaluationGroup[] }) {
  const [given, setGiven] = useState<ScoreSheet["answers"]>();
  return (
    <Sheet
      groups={groups}
      sheet={{ answers: { ...defaultAnswers(groups), ...given } }}
      onAnswer={(question, answer) => setGiven({ ...given, [question]: answer })}
    />
  );
}
