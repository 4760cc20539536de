import { serverNow } from "../../../../shared/api";
import { Link } from "../../../../shared/router";
import { useStore } from "../../../../shared/state";
import { formatTime } from "../../../../shared/text";
import { Avatar, Badge, Icon, mediumOf } from "../../../../shared/ui";
import { dueText } from "../../../../shared/workitem";
import { Countdown } from "../Countdown";
import { appearanceOf } from "../channel/appearance";
import { personName, queueNameOf, titleOf, topicOf } from "../model/identity";
import { lastWritten } from "../model/preview";
import { unsavedNotes } from "../model/unsent";
import type { Work } from "../model/work";
import { patienceOf, waitingSince } from "../model/workOrder";
import { conversationPath } from "../paths";
import { useDesktop, useDraft } from "../state/context";
import { t } from "../texts";
import { StateBadge } from "./StateBadge";
import { UnreadCount } from "./UnreadBadge";
import { WaitTimer } from "./WaitTimer";

export function WorkRow({ work, isSelected }: { work: Work; isSelected: boolean }) {
  const { id, data, state, unread, wrapUp } = work;
  const { me, outbox } = useDesktop();
  const [draft] = useDraft(id);
  const hasFailed = useStore(outbox.entries).some((entry) => entry.conversation === id && entry.state !== "sending");
  const medium = appearanceOf(data);
  const last = lastWritten(data, me);
  const task = data.item && [data.item.status, dueText(data.item, serverNow())].filter(Boolean).join(" · ");
  const written =
    (work.segment && draft[draft.kind ?? "reply"].trim()) || draft.reply.trim() || unsavedNotes(work, draft);
  const unsent = !isSelected && unread === 0 && written;
  const since = waitingSince(work);
  const time = last?.time ?? work.segment?.connectedAt;
  return (
    <li>
      <Link
        to={conversationPath(id)}
        className="work-row"
        aria-current={isSelected ? "page" : undefined}
        data-unread={unread > 0}
      >
        <Avatar name={personName(data)} icon={data.item && mediumOf("workitem").icon} />
        <span className="work-row-line">
          <strong className="truncate">{titleOf(data)}</strong>
          {since ? (
            <WaitTimer since={since} patience={patienceOf(work)} />
          ) : (
            time && <time dateTime={time}>{formatTime(time)}</time>
          )}
        </span>
        <span className="work-row-line">
          <span className="work-row-text truncate">
            {data.isCustomerTyping ? (
              <em>{t("typing")}</em>
            ) : unsent ? (
              <>
                <em>{t("draft")}</em> {unsent}
              </>
            ) : (
              (last?.text ?? (task || medium.label))
            )}
          </span>
          <UnreadCount count={unread} />
        </span>
        <span className="work-row-line work-row-facts">
          <Icon icon={medium.icon} size={11} />
          <span className="truncate">
            {data.channel && `${medium.label} · `}
            {topicOf(data) ?? queueNameOf(data)}
          </span>
          {hasFailed && <Badge tone="danger">{t("notSent")}</Badge>}
          {state !== "active" && <StateBadge state={state} />}
          {wrapUp?.until && <Countdown until={wrapUp.until} label={t("timeForWrapUp")} />}
        </span>
      </Link>
    </li>
  );
}
