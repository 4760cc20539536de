import snoozeIcon from "icons/alarm.svg";
import { useCallback, useEffect, useState } from "react";
import { api, events, useLoad } from "../../../../shared/api";
import type { Conversation } from "../../../../shared/api/generated";
import { Link } from "../../../../shared/router";
import { SavedValues } from "../../../../shared/state";
import { Avatar, ErrorState, Icon, Skeleton } from "../../../../shared/ui";
import { appearanceOf } from "../channel/appearance";
import { personName, titleOf, topicOf } from "../model/identity";
import { conversationPath } from "../paths";
import { useAgent, useDesktop } from "../state/context";
import { WorkGroup } from "../work/WorkGroup";
import { t } from "./texts";
import { formatSnoozeTime } from "./time";
import "./FollowUp.css";

const limit = 500;
const changes = ["com.tandem.conversation.snoozed.v1", "com.tandem.conversation.snoozeEnded.v1"];

/** The agent's snoozed conversations, the next to return first. */
export function SnoozedList({ selected }: { selected: string | undefined }) {
  const { result, load } = useSnoozed();
  const { agent } = useAgent();
  if (!agent) return null;
  const items = [...(result.data?.items ?? [])].sort((a, b) => untilOf(a) - untilOf(b));
  return (
    <WorkGroup label={t("snoozed")} badge={items.length || undefined}>
      <Opened onOpen={load} />
      {result.error !== undefined && <ErrorState error={result.error} onRetry={result.reload} />}
      {!result.data && result.error === undefined && <Skeleton lines={2} />}
      {result.data && items.length === 0 && <p className="snoozed-note muted">{t("noneSnoozed")}</p>}
      <ul aria-label={t("snoozed")}>
        {items.map((item) => (
          <SnoozedRow key={item.id} conversation={item} isSelected={item.id === selected} />
        ))}
      </ul>
      {items.length === limit && <p className="snoozed-note muted">{t("firstOnly", { count: limit })}</p>}
    </WorkGroup>
  );
}

/** Loads the list once it is opened or changes, and at once if this browser last saw entries in it. */
function useSnoozed() {
  const { me } = useDesktop();
  const [saved] = useState(() => new SavedValues<boolean>(me, "snoozed"));
  const [isWanted, setWanted] = useState(() => saved.readAll().has("any"));
  const result = useLoad(
    async (signal) => {
      if (!isWanted) return undefined;
      const page = await api.get("/agents/{id}/snoozed", { path: { id: me }, query: { limit }, signal });
      saved.write("any", page.items.length > 0);
      return page;
    },
    [isWanted],
  );
  const { reload } = result;
  useEffect(
    () =>
      events.subscribe((frame) => {
        const isChange = frame.type === "event" && changes.includes(frame.event.type);
        if (isChange) setWanted(true);
        if (isChange || frame.type === "ready" || frame.type === "reset") reload();
      }),
    [reload],
  );
  return { result, load: useCallback(() => setWanted(true), []) };
}

/** A group mounts its children only while it is open. */
function Opened({ onOpen }: { onOpen: () => void }) {
  useEffect(onOpen, [onOpen]);
  return null;
}

const untilOf = ({ followUp }: Conversation) => Date.parse(followUp?.until ?? "");

function SnoozedRow({ conversation, isSelected }: { conversation: Conversation; isSelected: boolean }) {
  const data = { id: conversation.id, conversation, names: {} };
  const until = conversation.followUp?.until ?? conversation.createdAt;
  return (
    <li>
      <Link
        to={conversationPath(data.id)}
        className="work-row snoozed-row"
        aria-current={isSelected ? "page" : undefined}
      >
        <Avatar name={personName(data)} />
        <span className="work-row-line">
          <strong className="truncate">{titleOf(data)}</strong>
        </span>
        <span className="work-row-line work-row-facts">
          <span className="truncate">{topicOf(data) ?? appearanceOf(data).label}</span>
          <Icon icon={snoozeIcon} size={11} />
          <time dateTime={until}>{formatSnoozeTime(until)}</time>
        </span>
      </Link>
    </li>
  );
}
