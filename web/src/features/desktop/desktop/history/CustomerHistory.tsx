import enlargeIcon from "icons/arrows-angle-expand.svg";
import historyIcon from "icons/clock-history.svg";
import { useState } from "react";
import { api, useLoad, useServerNow, useSession } from "../../../../shared/api";
import type { ConversationNames, HistoryEntry, CustomerHistory as HistoryPage } from "../../../../shared/api/generated";
import { accountChannel, withdrawalNote } from "../../../../shared/channels";
import {
  agentsOf,
  mediumOfConversation,
  outcomeOf,
  RecordBody,
  RecordDialog,
  subjectOf,
  useRecord,
} from "../../../../shared/history";
import { formatDateTime, formatRelative } from "../../../../shared/text";
import { withoutChatMarkup } from "../../../../shared/text/chatMarkup";
import { Badge, Banner, Button, EmptyState, Icon, WhenLoaded } from "../../../../shared/ui";
import { DetailSection } from "../customer/DetailSection";
import type { ConversationData } from "../model/conversationData";
import { t } from "./texts";
import "./CustomerHistory.css";

export function useHasHistory({ conversation, isCustomerHidden }: ConversationData): boolean {
  return useSession().permissions.includes("conversations.history") && !!conversation?.customerId && !isCustomerHidden;
}

async function readHistory(id: string, count: number, signal: AbortSignal): Promise<HistoryPage[]> {
  const pages: HistoryPage[] = [];
  do {
    const cursor = pages.at(-1)?.nextCursor;
    const query = { cursor: cursor ? Number(cursor) : undefined };
    pages.push(await api.get("/conversations/{id}/history", { path: { id }, query, signal }));
  } while (pages.length < count && pages.at(-1)?.nextCursor);
  return pages;
}

/** The customer's other conversations and tasks. Each opens in place, and loads only then. */
export function CustomerHistory({ data: { id, conversation } }: { data: ConversationData }) {
  const [count, setCount] = useState(1);
  const history = useLoad((signal) => readHistory(id, count, signal), [id, conversation?.customerId]);
  const showMore = () => {
    setCount(count + 1);
    history.reload();
  };
  return (
    <aside id="customer-history" className="details history" aria-label={t("customerHistory")} tabIndex={-1}>
      {conversation?.customerUnverified && <Banner tone="warning">{t("unverified")}</Banner>}
      <WhenLoaded result={history}>
        {(pages) => (
          <>
            <Groups pages={pages} />
            {pages.some(({ isComplete }) => !isComplete) && <Banner tone="warning">{t("incomplete")}</Banner>}
            {pages.at(-1)?.nextCursor && (
              <Button size="small" busy={history.loading} onClick={showMore}>
                {t("showMore")}
              </Button>
            )}
          </>
        )}
      </WhenLoaded>
    </aside>
  );
}

function Groups({ pages }: { pages: HistoryPage[] }) {
  // A conversation that begins between two requests moves the last entry of one page to the next.
  const byId = pages.flatMap(({ items, names }) =>
    items.map((entry) => [entry.conversation.id, { entry, names }] as const),
  );
  const rows = [...new Map(byId).values()];
  if (rows.length === 0) return <EmptyState icon={historyIcon} title={t("empty")} description={t("emptyHint")} />;
  return (
    <>
      {(["open", "earlier"] as const).map((group) => {
        const own = rows.filter(({ entry }) => !entry.conversation.endedAt === (group === "open"));
        return (
          own.length > 0 && (
            <DetailSection key={group} title={t(group)} isRegion>
              <ul>
                {own.map((row) => (
                  <Row key={row.entry.conversation.id} {...row} />
                ))}
              </ul>
            </DetailSection>
          )
        );
      })}
    </>
  );
}

function Row({ entry: { conversation, preview }, names }: { entry: HistoryEntry; names: ConversationNames }) {
  const [isOpen, setOpen] = useState(false);
  const now = useServerNow(60_000);
  const { id, createdAt, endedAt, segments, customerUnverified } = conversation;
  const { icon, label } = mediumOfConversation(conversation);
  const subject = subjectOf(conversation);
  const wrapUp = segments.flatMap(({ notes }) => notes ?? []).at(-1);
  const facts = [subject && label, endedAt && outcomeOf(conversation, names), ...agentsOf(conversation, names)];
  return (
    <li className="history-entry">
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Icon icon={icon} />
        <strong className="truncate">{subject ?? label}</strong>
        <time dateTime={createdAt} title={formatDateTime(createdAt)}>
          {formatRelative(createdAt, now)}
        </time>
        <span className="muted">
          {facts.filter(Boolean).join(" · ")}{" "}
          {customerUnverified && <Badge tone="warning">{t("unverifiedEntry")}</Badge>}
        </span>
        {!isOpen && (wrapUp || preview) && (
          <span className="history-preview" dir="auto">
            {wrapUp ? t("wrapUpNote", { text: wrapUp }) : <Preview conversation={conversation} text={preview ?? ""} />}
          </span>
        )}
      </button>
      {isOpen && <Content id={id} />}
    </li>
  );
}

/** The cluster's preview is the latest message, even if the customer has withdrawn it on the channel. */
function Preview({ conversation, text }: { conversation: HistoryEntry["conversation"]; text: string }) {
  const { id, mediaType, messageCount } = conversation;
  const canBeWithdrawn = mediaType !== "email" && !!accountChannel(conversation);
  const query = { after: Math.max((messageCount ?? 1) - 1, 0) };
  const channel = useLoad(
    async (signal) =>
      canBeWithdrawn ? api.get("/conversations/{id}/channel", { path: { id }, query, signal }) : undefined,
    [id],
  );
  if (canBeWithdrawn && channel.loading) return null;
  return <>{withdrawalNote(channel.data, messageCount ?? undefined) ?? withoutChatMarkup(text)}</>;
}

function Content({ id }: { id: string }) {
  const record = useRecord(id);
  const [isEnlarged, setEnlarged] = useState(false);
  return (
    <div className="history-content">
      <Button size="small" variant="ghost" icon={enlargeIcon} onClick={() => setEnlarged(true)}>
        {t("enlarge")}
      </Button>
      <RecordBody record={record} />
      {isEnlarged && <RecordDialog id={id} onClose={() => setEnlarged(false)} />}
    </div>
  );
}
