import { useEffect } from "react";
import { useStore } from "../../../shared/state";
import { mayTakeFocus, toastError } from "../../../shared/ui";
import { ChatLabel } from "./ChatList";
import { ColleaguePicker } from "./ColleaguePicker";
import { ChatView } from "./chat/ChatView";
import { useChats, useTeam } from "./state/context";
import { t } from "./texts";

const recentCount = 4;

/** The choice of a colleague or a recent chat, and then that chat. */
export function AskPanel({ conversation }: { conversation: string }) {
  const team = useTeam();
  const chosen = useStore(team.asking)[conversation];
  const recent = (useChats().data ?? []).filter(({ lastMessage }) => lastMessage).slice(0, recentCount);
  const choose = (chat: string) => team.ask(conversation, chat);
  useEffect(() => {
    if (!chosen && mayTakeFocus()) document.querySelector<HTMLElement>(".team-ask-panel input")?.focus();
  }, [chosen]);
  if (chosen) return <ChatView key={chosen} id={chosen} conversation={conversation} onBack={() => choose("")} />;
  return (
    <>
      <ColleaguePicker onPick={({ id }) => team.open([id]).then(choose, toastError)} />
      {recent.length > 0 && (
        <section className="team-recent">
          <h3>{t("recentChats")}</h3>
          {recent.map((chat) => (
            <button key={chat.id} type="button" className="team-chat-item" onClick={() => choose(chat.id)}>
              <ChatLabel chat={chat} />
            </button>
          ))}
        </section>
      )}
    </>
  );
}
