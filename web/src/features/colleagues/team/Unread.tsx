import { Badge, useAppBadge } from "../../../shared/ui";
import { useUnreadTotal } from "./state/context";
import { t } from "./texts";

export function Unread({ count }: { count: number }) {
  if (count === 0) return null;
  return (
    <Badge tone="accent" solid>
      {count}
      <span className="visually-hidden"> {t("unread")}</span>
    </Badge>
  );
}

export function UnreadTotal() {
  const count = useUnreadTotal();
  useAppBadge("team", count);
  return <Unread count={count} />;
}
