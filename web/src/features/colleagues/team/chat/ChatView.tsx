import videoIcon from "icons/camera-video.svg";
import backIcon from "icons/chevron-left.svg";
import searchIcon from "icons/search.svg";
import missingIcon from "icons/slash-circle.svg";
import { useState } from "react";
import { hasStatus } from "../../../../shared/api";
import type { TeamChat } from "../../../../shared/api/generated";
import { useStore } from "../../../../shared/state";
import { Banner, Button, EmptyState, IconButton, useFileDrop, WhenLoaded } from "../../../../shared/ui";
import { ChatAvatar, describePartner, usePartners } from "../ChatAvatar";
import { titleOf } from "../describe";
import { MeetingView } from "../meeting/MeetingView";
import { useTeam } from "../state/context";
import { draftKey } from "../state/Drafts";
import { t } from "../texts";
import { Composer } from "./Composer";
import { GroupMenu } from "./GroupMenu";
import { Search } from "./Search";
import { Thread } from "./Thread";
import { useChat } from "./useChat";
import "./Chat.css";

interface ChatViewProps {
  id: string;
  /** The customer's conversation beside which the chat is shown. */
  conversation?: string;
  onBack: () => void;
}

export function ChatView({ id, ...rest }: ChatViewProps) {
  const result = useChat(id);
  if (result.data && !hasStatus(result.error, 404)) return <LoadedChat chat={result.data} {...rest} />;
  const back = <Button onClick={rest.onBack}>{t("backToChats")}</Button>;
  return (
    <div className="team-chat team-placeholder">
      {hasStatus(result.error, 404) ? (
        <EmptyState icon={missingIcon} title={t("chatMissing")} description={t("chatMissingHint")} action={back} />
      ) : (
        <WhenLoaded result={result}>{() => null}</WhenLoaded>
      )}
    </div>
  );
}

function LoadedChat({ chat, conversation, onBack }: Omit<ChatViewProps, "id"> & { chat: TeamChat }) {
  const team = useTeam();
  const [isSearching, setSearching] = useState(false);
  const current = useStore(team.meeting);
  const meeting = current?.chat === chat.id ? current : undefined;
  const partner = usePartners([chat])(chat);
  const drop = useFileDrop(true, (files) => team.drafts.attach(draftKey(chat.id, conversation), chat.id, files));
  const title = titleOf(chat, team.me);
  const join = () => team.join(chat.id);
  const hasCall = chat.inMeeting.length > 0;
  return (
    <section className="team-chat" aria-label={title} {...drop.handlers}>
      <header className="team-header">
        <span className="team-back">
          <IconButton icon={backIcon} label={t(conversation ? "askAnother" : "backToChats")} onClick={onBack} />
        </span>
        <ChatAvatar chat={chat} partner={partner} />
        <div className="team-title">
          <h2 className="truncate">{title}</h2>
          <p className="truncate">
            {chat.name ? t("memberCount", { count: chat.members.length }) : partner && describePartner(partner)}
          </p>
        </div>
        {!meeting && !hasCall && chat.members.length > 1 && (
          <IconButton icon={videoIcon} label={t("startCall")} onClick={join} />
        )}
        <IconButton
          icon={searchIcon}
          label={t("search")}
          aria-pressed={isSearching}
          onClick={() => setSearching(!isSearching)}
        />
        {chat.name && <GroupMenu chat={chat} onLeft={onBack} />}
      </header>
      {meeting && !conversation && <MeetingView meeting={meeting} />}
      {!meeting && hasCall && (
        <Banner
          flush
          icon={videoIcon}
          action={
            <Button size="small" onClick={join}>
              {t("join")}
            </Button>
          }
        >
          {t("callInProgress")}
        </Banner>
      )}
      {isSearching ? <Search chat={chat.id} /> : <Thread chat={chat} />}
      {!isSearching && <Composer chat={chat.id} title={title} conversation={conversation} />}
      {drop.isOver && <div className="ui-file-drop">{t("dropFiles")}</div>}
    </section>
  );
}
