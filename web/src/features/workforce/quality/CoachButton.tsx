import icon from "icons/people.svg";
import { useSession } from "../../../shared/api";
import { withSearch } from "../../../shared/router";
import { LinkButton } from "../../../shared/ui";
import { t } from "./texts";

/** Leads to a new coaching appointment about a conversation. That page also offers the agent's existing ones. */
export function CoachButton({ agent, conversation }: { agent?: string | null; conversation: string }) {
  const { user, permissions } = useSession();
  if (!agent || agent === user.id || !permissions.includes("coaching.schedule")) return null;
  return (
    <LinkButton to={withSearch("/activity/coaching/new", { agent, conversation })} icon={icon}>
      {t("coach")}
    </LinkButton>
  );
}
