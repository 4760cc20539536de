import chatsIcon from "icons/chat-square-dots.svg";
import { useEffect } from "react";
import { usePageTitle } from "../../../shared/router";
import { useStore } from "../../../shared/state";
import { EmptyState, KeyHint, paletteShortcut } from "../../../shared/ui";
import { ConversationView } from "./conversation/ConversationView";
import { OpeningView } from "./conversation/OpeningView";
import { releaseFocus } from "./focus";
import { useSelectedId } from "./paths";
import { shortcuts } from "./shortcuts";
import { useAgent, useDesktop } from "./state/context";
import { t } from "./texts";
import { useUnreadCount } from "./work/UnreadBadge";
import { WorkPane } from "./work/WorkPane";
import "./DesktopPage.css";

/** My work on the left; the selected conversation and its customer beside it, or in its place on a phone. */
export function DesktopPage() {
  const desktop = useDesktop();
  const selected = useSelectedId();
  const opening = useStore(desktop.openings.all).get(selected ?? "");
  const viewed = opening ? undefined : selected;
  useEffect(() => {
    desktop.view(viewed);
    return () => desktop.view(undefined);
  }, [desktop, viewed]);
  useEffect(() => {
    desktop.openings.removeEmpty(selected);
    return releaseFocus;
  }, [desktop, selected]);
  const { offers } = useAgent();
  const unread = useUnreadCount();
  usePageTitle(offers.length > 0 ? t("newOffer") : unread > 0 ? t("titleWithUnread", { unread }) : t("desktop"));
  return (
    <div className="desktop" data-has-selection={selected !== undefined}>
      <WorkPane selected={selected} />
      {selected && opening && <OpeningView key={selected} id={selected} opening={opening} />}
      {viewed && <ConversationView key={viewed} id={viewed} />}
      {!selected && <NoSelection />}
    </div>
  );
}

function NoSelection() {
  const hasWork = useStore(useDesktop().work).length > 0;
  const keys = [
    [t("acceptOffer"), shortcuts.accept],
    [t("nextConversation"), shortcuts.next],
    [t("toggleQueue"), shortcuts.queue],
    [t("allCommands"), paletteShortcut],
  ] as const;
  return (
    <div className="desktop-empty">
      <EmptyState
        icon={chatsIcon}
        title={t("noSelection")}
        description={t(hasWork ? "selectConversation" : "acceptedOpensHere")}
      />
      <dl>
        {keys.map(([label, shortcut]) => (
          <div key={shortcut}>
            <dt>{label}</dt>
            <dd>
              <KeyHint shortcut={shortcut} />
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
