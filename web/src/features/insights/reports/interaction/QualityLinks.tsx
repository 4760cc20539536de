import qualityIcon from "icons/patch-check.svg";
import { api, useLoad, useSession } from "../../../../shared/api";
import { LinkButton } from "../../../../shared/ui";
import { t } from "./texts";

/** Links each ended interaction of a conversation to its page in the Quality area. */
export function QualityLinks({ id }: { id: string }) {
  const mayReview = useSession().permissions.includes("quality.review");
  const { data = [] } = useLoad(
    async (signal) =>
      mayReview
        ? (await api.get("/conversations/{id}/quality-interactions", { path: { id }, signal })).items.reverse()
        : [],
    [id, mayReview],
  );
  return (
    <>
      {data.map((interaction, index) => (
        <LinkButton key={interaction.id} to={`/quality/interactions/${interaction.id}`} icon={qualityIcon}>
          {data.length > 1 ? t("reviewNumbered", { number: index + 1 }) : t("review")}
        </LinkButton>
      ))}
    </>
  );
}
