import conversationIcon from "icons/chat-left-text.svg";
import { api, useLoad, useSession } from "../../../../shared/api";
import { Link } from "../../../../shared/router";
import { formatDateTime } from "../../../../shared/text";
import { Icon, mediumOf } from "../../../../shared/ui";
import { t } from "./texts";

/** Links a reviewer to the recording and others to the timeline, as far as they may see either. */
export function ConversationLink({ id, number }: { id: string; number: number }) {
  const { permissions } = useSession();
  const interaction = useLoad(
    async (signal) =>
      permissions.includes("quality.review")
        ? (await api.get("/conversations/{id}/quality-interactions", { path: { id }, signal })).items[0]
        : undefined,
    [id],
  ).data;
  const label = interaction
    ? t("interaction", { medium: mediumOf(interaction.mediaType).label, time: formatDateTime(interaction.startedAt) })
    : t("conversation", { number });
  const timeline = permissions.includes("reports.read") && `/reports/interactions/${encodeURIComponent(id)}`;
  const to = interaction ? `/quality/interactions/${interaction.id}` : timeline;
  const content = (
    <>
      <Icon icon={conversationIcon} />
      {label}
    </>
  );
  return to ? (
    <Link className="activity-link row" to={to}>
      {content}
    </Link>
  ) : (
    <span className="activity-link row">{content}</span>
  );
}
