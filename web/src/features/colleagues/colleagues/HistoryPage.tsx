import historyIcon from "icons/clock-history.svg";
import incomingIcon from "icons/telephone-inbound.svg";
import outgoingIcon from "icons/telephone-outbound.svg";
import missedIcon from "icons/telephone-x.svg";
import { api, useLoad, useSession } from "../../../shared/api";
import type { CallDetail } from "../../../shared/api/generated";
import { type Colleague, readUsers } from "../../../shared/directory";
import { formatDateTime, formatDuration } from "../../../shared/text";
import {
  Badge,
  EmptyState,
  Icon,
  Page,
  Pager,
  PeriodPicker,
  StaleBanner,
  usePaging,
  usePeriod,
  WhenLoaded,
} from "../../../shared/ui";
import { CallButton } from "./CallButton";
import { t } from "./texts";
import { useFrame } from "./useFrame";

/** The words for a call that nobody answered, by the user's side in it. */
const outcomes: Partial<Record<CallDetail["result"], Record<"incoming" | "outgoing", string>>> = {
  missed: { incoming: t("missed"), outgoing: t("notAnswered") },
  busy: { incoming: t("missed"), outgoing: t("busy") },
  failed: { incoming: t("missed"), outgoing: t("failed") },
  voicemail: { incoming: t("leftVoicemail"), outgoing: t("leftVoicemail") },
};

export function HistoryPage() {
  const { period, setPeriod, range } = usePeriod("last30Days");
  const paging = usePaging(period);
  const query = { ...range, ...paging.query };
  const result = useLoad(
    async (signal) => {
      const page = await api.get("/phone/history", { query, signal });
      const ids = page.items.flatMap(({ users }) => users);
      return { ...page, people: await readUsers(ids, signal) };
    },
    [query],
  );
  useFrame("callHistory", result.reload);
  return (
    <Page title={t("history")} actions={<PeriodPicker value={period} onChange={setPeriod} />}>
      <StaleBanner result={result} />
      <WhenLoaded result={result}>
        {({ items, people }) =>
          items.length === 0 ? (
            <EmptyState icon={historyIcon} title={t("noCalls")} description={t("noCallsHint")} />
          ) : (
            <ul className="colleagues-list" aria-label={t("history")}>
              {items.map((call) => (
                <PastCall key={call.id} call={call} people={people} />
              ))}
            </ul>
          )
        }
      </WhenLoaded>
      <Pager paging={paging} next={result.data?.nextCursor} />
    </Page>
  );
}

function PastCall({ call, people }: { call: CallDetail; people: ReadonlyMap<string, Colleague> }) {
  const me = useSession().user.id;
  const { originUser, answeredBy, answeredAt, endedAt, startedAt, result } = call;
  const side = originUser === me ? "outgoing" : "incoming";
  const number = side === "outgoing" ? call.destination : call.origin;
  const called = call.users
    .map((id) => people.get(id))
    .find((one) => number && [one?.number, one?.directNumber].includes(number));
  const person = side === "outgoing" ? (called ?? people.get(answeredBy ?? "")) : people.get(originUser ?? "");
  const name = person?.name ?? number ?? t("withheld");
  const outcome = outcomes[result]?.[side];
  const isMissed = side === "incoming" && !!outcome;
  const colleague = side === "incoming" && answeredBy !== me ? people.get(answeredBy ?? "") : undefined;
  const details = [t(side), person && number, colleague && t("answeredBy", { name: colleague.name })];
  return (
    <li className="colleagues-call">
      <span className="colleagues-direction" data-tone={isMissed ? "danger" : "neutral"}>
        <Icon icon={isMissed ? missedIcon : side === "incoming" ? incomingIcon : outgoingIcon} />
      </span>
      <div className="colleagues-main">
        <strong>{name}</strong>
        <span className="muted">{details.filter(Boolean).join(" · ")}</span>
      </div>
      <div className="colleagues-when">
        <time dateTime={startedAt}>{formatDateTime(startedAt)}</time>
        {outcome && <Badge tone={isMissed ? "danger" : "neutral"}>{outcome}</Badge>}
        {answeredAt && endedAt && (
          <span className="muted">{formatDuration((Date.parse(endedAt) - Date.parse(answeredAt)) / 1000)}</span>
        )}
      </div>
      <div className="colleagues-actions">
        <CallButton number={number ?? person?.number} label={t(side === "incoming" ? "callBack" : "call", { name })} />
      </div>
    </li>
  );
}
