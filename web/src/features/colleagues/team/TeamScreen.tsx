import chatsIcon from "icons/chat-left-dots.svg";
import { useEffect, useState } from "react";
import { errorMessage, hasStatus } from "../../../shared/api";
import { matchPath, navigate, usePageTitle, usePath, useQueryParameter } from "../../../shared/router";
import { EmptyState, Skeleton } from "../../../shared/ui";
import { ChatList } from "./ChatList";
import { ChatView } from "./chat/ChatView";
import { chatPath, teamPath } from "./paths";
import { useTeam, useUnreadTotal } from "./state/context";
import { t } from "./texts";
import "./Team.css";

/** The chats on the left, and the selected one beside them, or in their place on a phone. */
export function TeamScreen() {
  const selected = matchPath("/team/{id}", usePath())?.id;
  const [colleague] = useQueryParameter("with");
  const unread = useUnreadTotal();
  usePageTitle(unread > 0 ? t("titleWithUnread", { unread }) : t("area"));
  return (
    <div className="team" data-has-selection={!!(selected || colleague)}>
      <ChatList selected={selected} />
      {selected ? (
        <ChatView key={selected} id={selected} onBack={() => navigate(teamPath)} />
      ) : (
        <div className="team-chat team-placeholder">
          {colleague ? (
            <OpenWith key={colleague} colleague={colleague} />
          ) : (
            <EmptyState icon={chatsIcon} title={t("noSelection")} description={t("noSelectionHint")} />
          )}
        </div>
      )}
    </div>
  );
}

/** Leads from `?with=USER` to the chat with that user. */
function OpenWith({ colleague }: { colleague: string }) {
  const team = useTeam();
  const [video] = useQueryParameter("video");
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    let isWanted = true;
    const startsCall = video && !isFromOutside();
    team.open([colleague]).then((id) => {
      if (!isWanted) return;
      navigate(chatPath(id), { replace: true });
      if (startsCall) team.join(id);
    }, setError);
    return () => {
      isWanted = false;
    };
  }, [team, colleague, video]);
  if (error === undefined) return <Skeleton />;
  const isUnknown = hasStatus(error, 422);
  return (
    <EmptyState
      icon={chatsIcon}
      title={t("cannotOpen")}
      description={isUnknown ? t("cannotOpenHint") : errorMessage(error)}
    />
  );
}

/** Whether the page was loaded with a request for a call, from outside the app. Such a link must not turn on the camera. */
function isFromOutside(): boolean {
  const [load] = performance.getEntriesByType("navigation");
  return !!load?.name.includes("video") && !document.referrer.startsWith(`${location.origin}/`);
}
