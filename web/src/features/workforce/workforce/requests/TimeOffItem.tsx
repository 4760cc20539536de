import moreIcon from "icons/three-dots.svg";
import { useState } from "react";
import { api, hasStatus, useSession } from "../../../../shared/api";
import type { TimeOffRequest } from "../../../../shared/api/generated";
import { type Listed, nameOf } from "../../../../shared/editing";
import { describeDays, formatDate } from "../../../../shared/text";
import {
  Badge,
  Button,
  ConfirmDialog,
  IconButton,
  Menu,
  MenuItem,
  type Tone,
  toast,
  toastError,
} from "../../../../shared/ui";
import { sum } from "../quarters";
import { minute } from "../schedules/clock";
import { formatHours, formatTimes } from "../schedules/format";
import { ReasonDialog } from "./ReasonDialog";
import { t } from "./texts";

const tones: Record<TimeOffRequest["state"], Tone> = {
  pending: "warning",
  waitlisted: "accent",
  approved: "success",
  denied: "danger",
  cancelled: "neutral",
};

export const timeOffStates = Object.keys(tones) as TimeOffRequest["state"][];

/** Returns the hours of a request for a part of a day, as times on 1 January 1970 in UTC. */
export function partOf({ from, minutes }: TimeOffRequest) {
  const start = Date.parse(`1970-01-01T${from}Z`);
  return from ? { start, end: start + minutes * minute } : undefined;
}

interface TimeOffItemProps {
  request: TimeOffRequest;
  teams: readonly Listed[];
  codes?: readonly Listed[];
  onEdit: () => void;
  onChange: () => void;
}

export function TimeOffItem({ request, teams, codes, onEdit, onChange }: TimeOffItemProps) {
  const { agentName, dates, dayMinutes, state, position, decidedBy, note, reason } = request;
  const { permissions } = useSession();
  const mayDecide = permissions.includes("timeOff.administer");
  const [asking, setAsking] = useState<"deny" | "cancel" | "delete">();
  const [excess, setExcess] = useState<string>();
  const path = { id: String(request.id) };
  const isOpen = state !== "denied" && state !== "cancelled";
  const part = partOf(request);
  const days = [describeDays(dates), part && formatTimes(part, "UTC")].filter(Boolean).join(", ");
  const dialog = { description: `${agentName}: ${days}`, onClose: () => setAsking(undefined) };

  const approve = async (exceedsLimit: boolean) => {
    await api.post("/time-off-requests/{id}/approve", { path, body: { exceedsLimit } });
    toast(t("saved.approved"));
    onChange();
  };
  const askIfFull = (error: unknown) =>
    hasStatus(error, 409) && error.type === "time-off-limit" ? setExcess(error.message) : toastError(error);
  const more = t("moreFor", { name: agentName });
  return (
    <li>
      <div>
        <strong>{agentName}</strong>
        <p className="muted">{nameOf(teams, request.managementUnit)}</p>
      </div>
      <div>
        <p>{days}</p>
        <p className="muted">
          {t("details", {
            code: nameOf(codes, request.code),
            hours: formatHours(sum(dayMinutes) * minute),
            date: formatDate(request.createdAt),
          })}
        </p>
        {note && <p className="muted">{t("quoted", { note })}</p>}
      </div>
      <div>
        <Badge tone={tones[state]}>{position ? t("waitingAt", { position }) : t(`timeOff.${state}`)}</Badge>
        {(decidedBy || state === "approved") && (
          <p className="muted">{decidedBy ? t("by", { name: decidedBy }) : t("automatically")}</p>
        )}
        {reason && <p className="muted">{t("quoted", { note: reason })}</p>}
      </div>
      <div className="requests-actions row">
        {mayDecide && isOpen && state !== "approved" && (
          <>
            <Button size="small" onClick={() => approve(false).catch(askIfFull)}>
              {t("approve")}
            </Button>
            <Button size="small" onClick={() => setAsking("deny")}>
              {t("deny")}
            </Button>
          </>
        )}
        {(isOpen || mayDecide) && (
          <Menu
            label={more}
            trigger={(attributes) => <IconButton size="small" icon={moreIcon} label={more} {...attributes} />}
          >
            {isOpen && permissions.includes("timeOff.edit") && <MenuItem onSelect={onEdit}>{t("edit")}</MenuItem>}
            <MenuItem danger onSelect={() => setAsking(isOpen ? "cancel" : "delete")}>
              {t(isOpen ? "cancelRequest" : "delete")}
            </MenuItem>
          </Menu>
        )}
      </div>
      {excess && (
        <ConfirmDialog
          title={t("exceedTitle")}
          description={excess}
          confirmLabel={t("exceed")}
          onConfirm={() => approve(true)}
          onClose={() => setExcess(undefined)}
        />
      )}
      {asking === "deny" && (
        <ReasonDialog
          title={t("denyTitle")}
          submitLabel={t("deny")}
          onSubmit={(text) => api.post("/time-off-requests/{id}/deny", { path, body: { reason: text } }).then(onChange)}
          {...dialog}
        />
      )}
      {asking === "cancel" && (
        <ConfirmDialog
          title={t("cancelTitle")}
          confirmLabel={t("cancelRequest")}
          danger
          onConfirm={() => api.post("/time-off-requests/{id}/cancel", { path }).then(onChange)}
          {...dialog}
        />
      )}
      {asking === "delete" && (
        <ConfirmDialog
          title={t("deleteTitle")}
          confirmLabel={t("delete")}
          danger
          onConfirm={() => api.delete("/time-off-requests/{id}", { path }).then(onChange)}
          {...dialog}
        />
      )}
    </li>
  );
}
