import { api, usePolled } from "../../../../shared/api";
import type { ChannelStatus } from "../../../../shared/api/generated";
import { channelOf } from "../../../../shared/channels";
import { Badge, Icon } from "../../../../shared/ui";
import { t } from "./texts";
import "./channels.css";

const pollMs = 5000;

export const counts = ["received", "sent", "failed"] as const;

export function useStatuses() {
  return usePolled(async (signal) => (await api.get("/channel-status", { signal })).items, [], pollMs);
}

export function HealthBadge({ faults: [fault] }: Pick<ChannelStatus, "faults">) {
  return fault ? (
    <Badge tone="danger">{t(`failing.${fault.activity}`)}</Badge>
  ) : (
    <Badge tone="success">{t("healthy")}</Badge>
  );
}

export function ChannelName({ channel }: { channel: string }) {
  const { icon, label } = channelOf(channel);
  return (
    <span className="row">
      <Icon icon={icon} />
      <span className="truncate">{label}</span>
    </span>
  );
}
