import chevronIcon from "icons/chevron-down.svg";
import { Badge, Icon } from "../../../../shared/ui";
import { useAgent } from "../state/context";
import { t } from "../texts";

/** The queues that the agent takes work from, with the number of conversations that wait in each. */
export function MyQueues() {
  const { queues } = useAgent();
  if (!queues) return null;
  return (
    <details className="my-queues" open>
      <summary>
        {t("myQueues")}
        <Icon icon={chevronIcon} size={10} />
      </summary>
      {queues.length === 0 && <p className="muted">{t("noQueues")}</p>}
      <ul aria-label={t("myQueues")}>
        {queues.map(({ id, name, waiting }) => (
          <li key={id}>
            <span className="truncate">{name}</span>
            {waiting ? (
              <Badge tone="warning">{t("countWaiting", { count: waiting })}</Badge>
            ) : (
              <span className="muted">{t("countWaiting", { count: 0 })}</span>
            )}
          </li>
        ))}
      </ul>
    </details>
  );
}
