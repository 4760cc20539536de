import holdIcon from "icons/lock.svg";
import protectionIcon from "icons/shield-lock.svg";
import { api, useLoad, useSession } from "../api";
import { Banner } from "../ui";
import { t } from "./texts";
import "./HoldBanner.css";

interface HoldBannerProps {
  /** A conversation or a work item. */
  id: string;
  flush?: boolean;
  /** For a page that shows the protection itself. */
  omitsProtection?: boolean;
}

/** Shows why a conversation cannot be deleted, to those who see a customer's hold too. */
export function HoldBanner({ id, flush, omitsProtection }: HoldBannerProps) {
  const isOfficer = useSession().clusterRoles.some((role) => role === "admin" || role === "compliance");
  const { data } = useLoad(
    async (signal) => (isOfficer ? api.get("/conversations/{id}/legal-hold", { path: { id }, signal }) : undefined),
    [id, isOfficer],
  );
  const cause = data?.cause;
  if (!cause && (omitsProtection || !data?.isProtected)) return null;
  return (
    <div className="hold-banner" data-flush={flush}>
      {cause ? (
        <Banner tone="warning" icon={holdIcon} flush={flush}>
          <strong>{t("hold")}</strong>
          <p>
            {t(`hold.${cause}`)} {t("holdEffect")}
          </p>
        </Banner>
      ) : (
        <Banner tone="neutral" icon={protectionIcon} flush={flush}>
          {t("protected")}
        </Banner>
      )}
    </div>
  );
}
