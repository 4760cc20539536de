import copyIcon from "icons/files.svg";
import reportIcon from "icons/graph-up.svg";
import { useEffect } from "react";
import { EditorPage, type EditorProps, newId, useEditor } from "../../../shared/editing";
import { navigate, useQueryParameter } from "../../../shared/router";
import { useLatest } from "../../../shared/state";
import { Banner, IconButton, Tabs } from "../../../shared/ui";
import { bots, type References } from "./documents";
import { Improve } from "./Improve";
import { Intents, showIntent } from "./Intents";
import { type Draft, targetAt } from "./model";
import { reportsPath } from "./paths";
import { Settings } from "./Settings";
import { TryIt } from "./TryIt";
import { t } from "./texts";
import "./bots.css";

export function BotEditor({ initial, references }: EditorProps<Draft, References>) {
  const editor = useEditor(bots, initial);
  const { id, isNew, readOnly } = editor;
  const [given, setTab] = useQueryParameter("tab");
  const tabs = (["intents", "improve", "settings"] as const)
    .filter((each) => each !== "improve" || !readOnly)
    .map((each) => ({ id: each, label: t(each) }));
  // A new bot first needs a name.
  const tab = tabs.find((each) => each.id === given)?.id ?? (isNew ? "settings" : "intents");

  const showFirstError = useLatest(() => {
    const [pointer] = Object.keys(editor.errors);
    if (pointer === undefined) return;
    const target = targetAt(pointer);
    if (target === undefined) setTab("settings");
    else showIntent(target);
  });
  useEffect(() => {
    if (editor.error) showFirstError();
  }, [editor.error, showFirstError]);

  const actions = !isNew && (
    <>
      <IconButton icon={reportIcon} label={t("report")} onClick={() => navigate(`${reportsPath}?bots=${id}`)} />
      <IconButton icon={copyIcon} label={t("duplicate")} onClick={() => navigate(`${bots.path}/${newId}?copy=${id}`)} />
    </>
  );
  return (
    <EditorPage editor={editor} actions={actions}>
      <div className="bots-editor">
        <div className="bots-main">
          <Tabs label={t("views")} tabs={tabs} selected={tab} onSelect={setTab}>
            {tab === "intents" && <Intents editor={editor} references={references} />}
            {tab === "improve" && <Improve editor={editor} />}
            {tab === "settings" && <Settings editor={editor} references={references} />}
          </Tabs>
          {editor.isChanged && !isNew && (
            <Banner tone="warning" flush>
              {t("liveOnSave")}
            </Banner>
          )}
        </div>
        {!readOnly && <TryIt editor={editor} />}
      </div>
    </EditorPage>
  );
}
