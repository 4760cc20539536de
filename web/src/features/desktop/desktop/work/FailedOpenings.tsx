import { Link } from "../../../../shared/router";
import { useStore } from "../../../../shared/state";
import { Avatar, Badge } from "../../../../shared/ui";
import { conversationPath } from "../paths";
import { useDesktop } from "../state/context";
import { t } from "../texts";

/** Rows that lead back to text that was typed for work that did not open. */
export function FailedOpenings({ selected }: { selected: string | undefined }) {
  const failed = [...useStore(useDesktop().openings.all)].filter(([, { hasFailed, text }]) => hasFailed && text);
  if (failed.length === 0) return null;
  return (
    <ul>
      {failed.map(([id, { title, text }]) => (
        <li key={id}>
          <Link to={conversationPath(id)} className="work-row" aria-current={id === selected ? "page" : undefined}>
            <Avatar name={title} />
            <span className="work-row-line">
              <strong className="truncate">{title}</strong>
              <Badge tone="danger">{t("notSent")}</Badge>
            </span>
            <span className="work-row-line">
              <span className="work-row-text truncate">{text}</span>
            </span>
          </Link>
        </li>
      ))}
    </ul>
  );
}
