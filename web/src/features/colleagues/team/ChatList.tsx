import videoIcon from "icons/camera-video-fill.svg";
import chatsIcon from "icons/chat-left-dots.svg";
import newChatIcon from "icons/pencil-square.svg";
import groupIcon from "icons/people.svg";
import { useState } from "react";
import { serverNow } from "../../../shared/api";
import type { TeamChat } from "../../../shared/api/generated";
import type { Colleague } from "../../../shared/directory";
import { Link } from "../../../shared/router";
import { containsTyped, formatTime, formatTimeAs } from "../../../shared/text";
import {
  askForAttention,
  Button,
  EmptyState,
  Icon,
  IconButton,
  SearchInput,
  useCommands,
  WhenLoaded,
} from "../../../shared/ui";
import { ChatAvatar, usePartners } from "./ChatAvatar";
import { summaryOf, titleOf } from "./describe";
import { NewChatDialog, NewGroupDialog } from "./NewChat";
import { chatPath } from "./paths";
import { useChats, useTeam } from "./state/context";
import { t } from "./texts";
import { Unread } from "./Unread";

export function ChatList({ selected }: { selected: string | undefined }) {
  const { me } = useTeam();
  const chats = useChats();
  const partnerIn = usePartners(chats.data ?? []);
  const [query, setQuery] = useState("");
  const [dialog, setDialog] = useState<"chat" | "group">();
  const [newChat, newGroup] = [() => setDialog("chat"), () => setDialog("group")];
  useCommands([
    { id: "team.newChat", label: t("newChat"), group: t("area"), icon: newChatIcon, run: newChat },
    { id: "team.newGroup", label: t("newGroup"), group: t("area"), icon: groupIcon, run: newGroup },
  ]);
  const list = (all: TeamChat[]) => {
    // Ordered by time alone, so that a chat does not move when it is read.
    const started = all.filter(({ id, lastMessage }) => lastMessage || id === selected).sort(newestFirst);
    const found = started.filter((chat) => containsTyped(titleOf(chat, me), query));
    if (started.length === 0) {
      const action = <Button onClick={newChat}>{t("findColleague")}</Button>;
      return <EmptyState icon={chatsIcon} title={t("noChats")} description={t("noChatsHint")} action={action} />;
    }
    if (found.length === 0) return <p className="team-event">{t("noMatchingChats")}</p>;
    return (
      <ul aria-label={t("chats")}>
        {found.map((chat) => (
          <li key={chat.id}>
            <Link
              to={chatPath(chat.id)}
              className="team-chat-item"
              aria-current={chat.id === selected ? "page" : undefined}
              onClick={askForAttention}
            >
              <ChatLabel chat={chat} partner={partnerIn(chat)} />
            </Link>
          </li>
        ))}
      </ul>
    );
  };
  return (
    <div className="team-list">
      <header className="team-header">
        <h1 className="team-title">{t("area")}</h1>
        <IconButton icon={groupIcon} label={t("newGroup")} onClick={newGroup} />
        <IconButton icon={newChatIcon} label={t("newChat")} onClick={newChat} />
      </header>
      <div className="team-search">
        <SearchInput label={t("findChat")} value={query} onChange={({ target }) => setQuery(target.value)} />
      </div>
      <div className="team-list-items">
        <WhenLoaded result={chats}>{list}</WhenLoaded>
      </div>
      {dialog === "chat" && <NewChatDialog onClose={() => setDialog(undefined)} />}
      {dialog === "group" && <NewGroupDialog onClose={() => setDialog(undefined)} />}
    </div>
  );
}

function newestFirst(a: TeamChat, b: TeamChat): number {
  const time = ({ lastMessage }: TeamChat) => (lastMessage ? Date.parse(lastMessage.time) : Number.MAX_SAFE_INTEGER);
  return time(b) - time(a);
}

export function ChatLabel({ chat, partner }: { chat: TeamChat; partner?: Colleague }) {
  const { me } = useTeam();
  const last = chat.lastMessage;
  const author = last?.kind === "text" && (last.author === me ? t("you") : chat.name && last.authorName);
  const text = last ? summaryOf(last) : t("noMessages");
  return (
    <>
      <ChatAvatar chat={chat} partner={partner} />
      <strong className="truncate">{titleOf(chat, me)}</strong>
      <small>{last && shortTime(last.time)}</small>
      <span className="truncate" data-unread={chat.unread > 0}>
        {author ? t("byAuthor", { author, text }) : text}
      </span>
      <span className="row">
        {chat.inMeeting.length > 0 && (
          <span role="img" aria-label={t("callInProgress")}>
            <Icon icon={videoIcon} />
          </span>
        )}
        <Unread count={chat.unread} />
      </span>
    </>
  );
}

function shortTime(time: string): string {
  const isToday = new Date(time).toDateString() === new Date(serverNow()).toDateString();
  return isToday ? formatTime(time) : formatTimeAs(time, { day: "numeric", month: "short" });
}
