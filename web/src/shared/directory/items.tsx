import numberIcon from "icons/telephone.svg";
import { Avatar, ErrorState, type PickItem, Skeleton } from "../ui";
import { type Colleague, describeRole, PresenceAvatar, PresenceBadge } from "./presence";
import { t } from "./texts";
import type { useDirectory } from "./useDirectory";
import "./directory.css";

/** A row for a colleague to call. It needs a number. */
export type CallTarget = PickItem & { number?: string };

export const keyOf = ({ kind, system, id }: Colleague) => [kind, system, id].join("/");

/** Returns a colleague's row for a `PickList`. */
export function colleagueItem(colleague: Colleague, ...details: string[]): PickItem {
  return {
    id: keyOf(colleague),
    label: colleague.name,
    description: [...details, describeRole(colleague), colleague.skills.join(", ")].filter(Boolean).join(" · "),
    leading: <PresenceAvatar colleague={colleague} size="small" />,
    trailing: <PresenceBadge colleague={colleague} />,
  };
}

export function colleagueTarget(colleague: Colleague): CallTarget {
  return { ...colleagueItem(colleague, colleague.number ?? t("noNumber")), number: colleague.number ?? undefined };
}

export function numberTarget(number: string): CallTarget {
  const leading = <Avatar icon={numberIcon} size="small" />;
  return { id: "number", label: number, group: t("typedNumber"), leading, number };
}

/** Stands in for the rows of a search that has none, or none yet. */
export function NoColleagues({ result: { isCurrent, error, reload } }: { result: ReturnType<typeof useDirectory> }) {
  if (isCurrent) return <>{t("noMatches")}</>;
  return error === undefined ? <Skeleton lines={3} /> : <ErrorState error={error} onRetry={reload} />;
}

export function MoreColleagues({ result: { isCurrent, data } }: { result: ReturnType<typeof useDirectory> }) {
  return isCurrent && data && data.total > data.colleagues.length ? <p className="muted">{t("more")}</p> : null;
}

/** The row that the user has picked, above the confirmation. */
export function PickedItem({ item: { leading, label, description, trailing } }: { item: PickItem }) {
  return (
    <div className="directory-picked">
      {leading}
      <span>
        <strong className="truncate">{label}</strong>
        {description && <small className="truncate muted">{description}</small>}
      </span>
      {trailing}
    </div>
  );
}
