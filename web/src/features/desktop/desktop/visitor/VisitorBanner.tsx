import awayIcon from "icons/box-arrow-right.svg";
import starIcon from "icons/star-fill.svg";
import { useEffect } from "react";
import { serverNow } from "../../../../shared/api";
import { useLatest, useStore } from "../../../../shared/state";
import { Banner } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { isInWidget, LiveVisitor } from "./LiveVisitor";
import { t } from "./texts";

/** A visitor who has written within this time is taken to be present. */
const recentMs = 15_000;

/** Shows that the visitor of a web conversation has left, or has given a rating. */
export function VisitorBanner({ data }: { data: ConversationData }) {
  return isInWidget(data) ? <WebVisitorBanner data={data} /> : null;
}

function WebVisitorBanner({ data: { id, conversation, transcript } }: { data: ConversationData }) {
  const live = LiveVisitor.of(id);
  const visitor = useStore(live.state);
  const isKnown = !!visitor;
  const hasEnded = conversation?.state === "ended";
  const last = transcript?.messages.at(-1);
  const isLoaded = !!transcript;
  const wroteAt = transcript?.messages.filter(({ from }) => from === "customer").at(-1)?.time;
  const isDoubtful = useLatest(() => hasEnded || !wroteAt || serverNow() - Date.parse(wroteAt) > recentMs);
  // A departure or a rating from before this tab watched the conversation had no signal.
  useEffect(() => {
    if (isLoaded && !isKnown && isDoubtful()) live.reload();
  }, [live, isLoaded, isKnown, isDoubtful]);
  const undelivered = last?.delivery?.state === "pending" && visitor?.present !== false ? last.number : undefined;
  useEffect(() => (undelivered ? live.reloadSoon() : undefined), [live, undelivered]);

  const rating = visitor?.ratings.at(-1);
  if (rating && hasEnded) {
    return (
      <Banner flush tone={rating.score < 3 ? "warning" : "success"} icon={starIcon}>
        {t("rated", { score: rating.score })} {rating.comment && <q dir="auto">{rating.comment}</q>}
      </Banner>
    );
  }
  if (!visitor || visitor.present || hasEnded) return null;
  return (
    <Banner flush tone="warning" icon={awayIcon}>
      {t(`away.${visitor.mail}`)}
    </Banner>
  );
}
