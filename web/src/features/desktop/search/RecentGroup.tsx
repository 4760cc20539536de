import { api, serverNow, useLoad } from "../../../shared/api";
import type { FoundConversation } from "../../../shared/api/generated";
import { Link } from "../../../shared/router";
import { useStore } from "../../../shared/state";
import { formatDateTime, formatRelative } from "../../../shared/text";
import { Icon, Pager, usePaging, WhenLoaded } from "../../../shared/ui";
import { ReopenButton } from "../desktop/followup/ReopenButton";
import { conversationPath } from "../desktop/paths";
import { useDesktop } from "../desktop/state/context";
import { WorkGroup } from "../desktop/work/WorkGroup";
import { appearanceOf, customerOf } from "./found";
import { t } from "./texts";
import "./Recent.css";

const pageSize = 15;

/** The conversations that the agent has handled, below the current ones. */
export function RecentGroup({ selected }: { selected: string | undefined }) {
  return (
    <WorkGroup label={t("recent")}>
      <RecentList selected={selected} />
    </WorkGroup>
  );
}

function RecentList({ selected }: { selected: string | undefined }) {
  const work = useStore(useDesktop().work);
  const current = work.filter(({ state }) => state !== "ended" && state !== "left").map(({ id }) => id);
  // In a busy centre, the index lags behind the desktop.
  const hasEnded = ({ id, state }: FoundConversation) =>
    state === "ended" || work.some((each) => each.id === id && each.state === "ended");
  const paging = usePaging("", pageSize);
  const result = useLoad(
    (signal) => api.get("/recent-conversations", { query: paging.query, signal }),
    // A conversation that has just been finished belongs here.
    [paging.query, [...current].sort()],
    { keepPrevious: true },
  );
  return (
    <WhenLoaded result={result}>
      {({ items, nextCursor, isIndexComplete }) => {
        const shown = items.filter(({ id, state }) => !current.includes(id) && state !== "snoozed");
        return (
          <>
            <ul aria-label={t("recentList")}>
              {shown.map((item) => (
                <RecentRow key={item.id} item={item} hasEnded={hasEnded(item)} isSelected={item.id === selected} />
              ))}
            </ul>
            {!isIndexComplete && <p className="recent-note">{t("incomplete")}</p>}
            {isIndexComplete && shown.length === 0 && !nextCursor && <p className="recent-note">{t("noRecent")}</p>}
            <Pager paging={paging} next={nextCursor} isStale={!result.isCurrent} />
          </>
        );
      }}
    </WhenLoaded>
  );
}

function RecentRow({
  item,
  hasEnded,
  isSelected,
}: {
  item: FoundConversation;
  hasEnded: boolean;
  isSelected: boolean;
}) {
  const { id, subject, time, mediaType } = item;
  const { icon, label } = appearanceOf(item);
  return (
    <li className="recent-row" data-selected={isSelected}>
      <Link to={conversationPath(id)} aria-current={isSelected ? "page" : undefined}>
        <bdi className="recent-customer truncate">{customerOf(item)}</bdi>
        <bdi className="truncate">{subject ?? label}</bdi>
        <span className="recent-facts">
          <Icon icon={icon} size={11} />
          <time className="truncate" dateTime={time} title={formatDateTime(time)}>
            {formatRelative(time, serverNow())}
          </time>
        </span>
      </Link>
      {hasEnded && <ReopenButton conversation={id} mediaType={mediaType} />}
    </li>
  );
}
