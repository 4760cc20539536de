import videoIcon from "icons/camera-video-fill.svg";
import groupIcon from "icons/people-fill.svg";
import { useEffect } from "react";
import type { TeamChat } from "../../../../shared/api/generated";
import { usePhone } from "../../../../shared/phone";
import { navigate } from "../../../../shared/router";
import { Avatar, Button, notify, playNotes } from "../../../../shared/ui";
import { titleOf } from "../describe";
import { chatPath } from "../paths";
import { useTeam } from "../state/context";
import { ringMs } from "../state/Team";
import { t } from "../texts";

const ringNotes = [587, 784, 988, 784];
const ringIntervalMs = 3000;

/** The prompt for a video call. It takes no focus, and is silent while the user is on another call. */
export function IncomingCall({ chat }: { chat: TeamChat }) {
  const team = useTeam();
  const { id } = chat;
  const title = titleOf(chat, team.me);
  const isBusy = usePhone().calls.length > 0 || !!team.meeting.get();
  useEffect(() => {
    const timer = setTimeout(() => team.stopRinging(id), ringMs);
    const notification = notify(`team-call/${id}`, t("incomingCall"), title, () => navigate(chatPath(id)));
    return () => {
      clearTimeout(timer);
      notification?.close();
    };
  }, [team, id, title]);
  useEffect(() => {
    if (isBusy) return;
    playNotes(ringNotes);
    const timer = setInterval(() => playNotes(ringNotes), ringIntervalMs);
    return () => clearInterval(timer);
  }, [isBusy]);
  return (
    <section className="team-incoming ui-floating" aria-label={t("incomingCall")}>
      <div className="row">
        <Avatar name={chat.name ? undefined : title} icon={groupIcon} size="large" />
        <div className="team-title" role="alert">
          <h2 className="truncate">{title}</h2>
          <p>{t("incomingCall")}</p>
        </div>
      </div>
      <div className="row">
        <Button onClick={() => team.stopRinging(id)}>{t("decline")}</Button>
        <Button onClick={() => team.join(id, false)}>{t("joinWithoutCamera")}</Button>
        <Button variant="primary" icon={videoIcon} onClick={() => team.join(id)}>
          {t("join")}
        </Button>
      </div>
    </section>
  );
}
