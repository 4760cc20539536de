import { useSession } from "../api";
import type { Conversation } from "../api/generated";
import { LinkButton } from "../ui";
import { t } from "./texts";

/** Leads the agent who works on a conversation to the place where they can reply. */
export function DesktopLink({ conversation: { id, segments } }: { conversation: Conversation }) {
  const { user, permissions } = useSession();
  const isOwn = segments.some(({ agent, state }) => agent === user.id && ["connected", "wrapUp"].includes(state));
  if (!isOwn || !permissions.includes("desktop.use")) return null;
  return <LinkButton to={`/desktop/${encodeURIComponent(id)}`}>{t("openInDesktop")}</LinkButton>;
}
