import recycleIcon from "icons/arrow-repeat.svg";
import reportIcon from "icons/bar-chart.svg";
import copyIcon from "icons/files.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import type { CampaignStatus } from "../../../../shared/api/generated";
import { newId } from "../../../../shared/editing";
import { Link, withSearch } from "../../../../shared/router";
import { Banner, Button, LinkButton } from "../../../../shared/ui";
import { CampaignSwitch } from "../CampaignSwitch";
import { campaignPath } from "../documents";
import { kindOf, noticeOf, StateBadge } from "../status";
import { t } from "../texts";
import { RecycleDialog } from "./RecycleDialog";

interface ControlsProps {
  status: CampaignStatus;
  mayEdit: boolean;
  onChange: () => void;
}

/** A campaign's switch and actions, and the reason why it is slow. */
export function Controls({ status, mayEdit, onChange }: ControlsProps) {
  const { permissions } = useSession();
  const [isRecycling, setRecycling] = useState(false);
  const { id, channel, list, listName, division, state } = status;
  const notice = noticeOf(status);
  const report = withSearch(`/reports/${channel === "voice" ? "campaignCalls" : "notifications"}`, {
    campaign: id,
    period: "last7Days",
    interval: "day",
  });
  return (
    <>
      <div className="campaigns-bar">
        <CampaignSwitch status={status} onChange={onChange} />
        <StateBadge status={status} />
        <p className="muted">
          {kindOf(status)} ·{" "}
          {permissions.includes("contacts.read") ? <Link to={`/outbound/lists/${list}`}>{listName}</Link> : listName}
          {division && ` · ${division}`}
        </p>
        <div className="campaigns-bar-end row">
          {permissions.includes("reports.read") && (
            <LinkButton variant="ghost" icon={reportIcon} to={report}>
              {t("report")}
            </LinkButton>
          )}
          {mayEdit && (
            <LinkButton variant="ghost" icon={copyIcon} to={withSearch(campaignPath(newId), { copy: id })}>
              {t("duplicate")}
            </LinkButton>
          )}
          {mayEdit && state !== "off" && (
            <Button variant="ghost" icon={recycleIcon} onClick={() => setRecycling(true)}>
              {t("recycle")}
            </Button>
          )}
        </div>
      </div>
      {notice && (
        <Banner flush tone={notice.tone}>
          {notice.text}
        </Banner>
      )}
      {isRecycling && <RecycleDialog status={status} onDone={onChange} onClose={() => setRecycling(false)} />}
    </>
  );
}
