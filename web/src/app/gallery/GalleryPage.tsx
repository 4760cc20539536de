import { useQueryParameter } from "../../shared/router";
import { Page, Tabs } from "../../shared/ui";
import { Charts } from "./Charts";
import { Content } from "./Content";
import { Controls } from "./Controls";
import { Feedback } from "./Feedback";
import { Foundations } from "./Foundations";
import { Messages } from "./Messages";
import "./GalleryPage.css";

// The gallery is a reference for contributors, so its sample texts are not in a catalogue.
const tabs = [
  { id: "controls", label: "Controls", View: Controls },
  { id: "content", label: "Content", View: Content },
  { id: "charts", label: "Charts", View: Charts },
  { id: "messages", label: "Messages", View: Messages },
  { id: "feedback", label: "Feedback", View: Feedback },
  { id: "foundations", label: "Foundations", View: Foundations },
] as const;

/** Shows every component of the design system. */
export function GalleryPage() {
  const [tabId, setTabId] = useQueryParameter("tab");
  const { id, View } = tabs.find((tab) => tab.id === tabId) ?? tabs[0];
  return (
    <Page title="Component gallery">
      <Tabs label="Kinds of component" tabs={tabs} selected={id} onSelect={setTabId}>
        <div className="gallery">
          <View />
        </div>
      </Tabs>
    </Page>
  );
}
