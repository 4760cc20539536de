import type { ReactNode } from "react";
import { serverNow, useSession } from "../../../shared/api";
import type { FoundConversation, SearchSnippet } from "../../../shared/api/generated";
import { LabelChips } from "../../../shared/labels";
import { Link } from "../../../shared/router";
import { formatDateTime, formatRelative } from "../../../shared/text";
import { Avatar, Badge, Icon } from "../../../shared/ui";
import { appearanceOf, customerOf, pathOf } from "./found";
import { t } from "./texts";

/** `checkbox` takes the place of the avatar, for a user who may act in bulk. */
export function ResultRow({ item, checkbox }: { item: FoundConversation; checkbox?: ReactNode }) {
  const { customer, subject, snippet, state, time } = item;
  const { icon, label } = appearanceOf(item);
  const facts = [label, item.queueName, item.agentName, item.isShortened && t("isShortened")].filter(Boolean);
  return (
    <li className="search-result">
      <div className="search-result-lead">{checkbox ?? <Avatar name={customer?.name} />}</div>
      <div className="search-result-line">
        <Link to={pathOf(item, useSession())} className="search-result-link">
          <bdi className="truncate">{customerOf(item)}</bdi>
          {subject && <bdi className="truncate">{subject}</bdi>}
        </Link>
        {customer?.isUnverified && <Badge tone="warning">{t("unverified")}</Badge>}
        {item.hasGap && <Badge tone="danger">{t("hasGap")}</Badge>}
        {state !== "ended" && <Badge tone={state === "open" ? "success" : "neutral"}>{t(`state.${state}`)}</Badge>}
        <time dateTime={time} title={formatDateTime(time)}>
          {formatRelative(time, serverNow())}
        </time>
      </div>
      {snippet && <Excerpt snippet={snippet} />}
      <div className="search-result-line search-result-facts">
        <Icon icon={icon} size={11} />
        <span className="truncate">{[...facts, customer?.name && customer.address].filter(Boolean).join(" · ")}</span>
        <LabelChips labels={item.labels} />
      </div>
    </li>
  );
}

function Excerpt({ snippet: { kind, parts } }: { snippet: SearchSnippet }) {
  return (
    <p className="search-result-snippet">
      {t(`kind.${kind}`)}{" "}
      <bdi>{parts.map((part) => (part.isMatch ? <mark key={parts.indexOf(part)}>{part.text}</mark> : part.text))}</bdi>
    </p>
  );
}
