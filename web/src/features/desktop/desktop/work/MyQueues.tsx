import chevronIcon from "icons/chevron-down.svg";
import { useState } from "react";
import { Badge, Icon } from "../../../../shared/ui";
import { useAgent } from "../state/context";
import { t } from "../texts";

/** The agent's queues in which customers wait. The heading unfolds the others. */
export function MyQueues() {
  const { queues } = useAgent();
  const [showsAll, setShowsAll] = useState(false);
  if (!queues) return null;
  const shown = queues.filter(({ waiting }) => showsAll || waiting);
  return (
    <div className="my-queues">
      <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
        <Icon icon={chevronIcon} size={10} />
        <strong>{t("myQueues")}</strong>
        {queues.length > 0 && shown.length === 0 && t("noneWaiting")}
      </button>
      {queues.length === 0 && <p className="muted">{t("noQueues")}</p>}
      <ul aria-label={t("myQueues")}>
        {shown.map(({ id, name, waiting }) => (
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
    </div>
  );
}
