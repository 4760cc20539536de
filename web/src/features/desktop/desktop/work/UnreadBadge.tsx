import { useStore } from "../../../../shared/state";
import { Badge, useAppBadge } from "../../../../shared/ui";
import { useDesktop } from "../state/context";
import { t } from "../texts";

export function useUnreadCount(): number {
  return useStore(useDesktop().work).reduce((sum, { unread }) => sum + unread, 0);
}

export function UnreadCount({ count }: { count: number }) {
  if (count === 0) return null;
  return (
    <Badge tone="accent" solid>
      <span className="unread-count">{count}</span>
      <span className="visually-hidden"> {t("unread")}</span>
    </Badge>
  );
}

/** The unread messages of all conversations, on the desktop's icon in the rail. */
export function UnreadBadge() {
  const count = useUnreadCount();
  useAppBadge("desktop", count);
  return <UnreadCount count={count} />;
}
