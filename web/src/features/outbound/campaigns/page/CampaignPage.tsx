import { api, usePolled, useSession } from "../../../../shared/api";
import { type Editor, EditorPage, type EditorProps, useEditor } from "../../../../shared/editing";
import { navigate, useQueryParameter, withSearch } from "../../../../shared/router";
import { StaleBanner, Tabs, WhenLoaded } from "../../../../shared/ui";
import { Attempts } from "../attempts/Attempts";
import { campaignPath, campaigns, type Draft, type References } from "../documents";
import { CampaignForm } from "../editor/CampaignForm";
import { t } from "../texts";
import { Contacts } from "./Contacts";
import { Controls } from "./Controls";
import { Statistics } from "./Statistics";

export function CampaignPage({ initial, references }: EditorProps<Draft, References>) {
  const editor = useEditor(campaigns, initial);
  if (!editor.isNew) return <SavedCampaign editor={editor} references={references} />;
  return (
    <EditorPage editor={editor}>
      <CampaignForm editor={editor} references={references} hasStarted={false} />
    </EditorPage>
  );
}

function SavedCampaign({ editor, references }: { editor: Editor<Draft>; references: References }) {
  const { id, stored } = editor;
  const readsContacts = useSession().permissions.includes("contacts.read");
  const status = usePolled((signal) => api.get("/campaigns/{id}/status", { path: { id }, signal }), [id]);
  const [given] = useQueryParameter("tab");
  const tabs = (["overview", "contacts", "attempts", "settings"] as const)
    .filter((each) => readsContacts || each === "overview" || each === "settings")
    .map((each) => ({ id: each, label: t(each) }));
  const tab = tabs.find((each) => each.id === given)?.id ?? "overview";
  const select = (chosen: string) => navigate(withSearch(campaignPath(id), { tab: chosen }), { replace: true });
  const list = references["contact-lists"]?.find((each) => each.id === stored.list);
  return (
    <EditorPage editor={editor} showsForm={tab === "settings"}>
      <StaleBanner result={status} />
      <WhenLoaded result={status}>
        {(loaded) => (
          <>
            <Controls status={loaded} mayEdit={!editor.readOnly} onChange={status.reload} />
            <Tabs label={t("views")} tabs={tabs} selected={tab} onSelect={select}>
              {tab === "overview" && (
                <Statistics status={loaded} codes={references["wrap-up-codes"]} links={readsContacts} />
              )}
              {tab === "contacts" && <Contacts status={loaded} columns={list?.columns ?? []} />}
              {tab === "attempts" && <Attempts only={id} />}
              {tab === "settings" && (
                <CampaignForm editor={editor} references={references} hasStarted={loaded.state !== "off"} />
              )}
            </Tabs>
          </>
        )}
      </WhenLoaded>
    </EditorPage>
  );
}
