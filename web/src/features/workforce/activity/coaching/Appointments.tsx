import { useSession } from "../../../../shared/api";
import type { CoachingAppointment } from "../../../../shared/api/generated";
import { formatDay } from "../../../../shared/text";
import { Badge, PolledPages } from "../../../../shared/ui";
import { foreignZone, formatPeriod } from "../dates";
import { Item } from "../parts";
import { coachingPath } from "../paths";
import { t } from "./texts";

const tones = { scheduled: "accent", inProgress: "warning", completed: "success", cancelled: "neutral" } as const;

export function StateBadge({ state }: Pick<CoachingAppointment, "state">) {
  return <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>;
}

export function describeTime({ plan: { start, minutes, timeZone } }: CoachingAppointment): string {
  if (!start) return t("noTime");
  const [time, zone] = [formatPeriod(start, minutes ?? 0, timeZone), foreignZone(timeZone)];
  return zone ? t("inZone", { time, zone }) : time;
}

export function describeWhen(appointment: CoachingAppointment): string {
  const day = formatDay(appointment.plan.date ?? "");
  return appointment.plan.start ? `${day}, ${describeTime(appointment)}` : day;
}

export function inOrder(appointments: CoachingAppointment[]): CoachingAppointment[] {
  const key = ({ plan }: CoachingAppointment) => `${plan.date} ${plan.start ?? ""}`;
  return [...appointments].sort((a, b) => key(a).localeCompare(key(b)));
}

/** The appointments that the user attends, as the agent or the facilitator. */
export function OwnAppointments({ isOpen }: { isOpen: boolean }) {
  const me = useSession().user.id;
  const item = (appointment: CoachingAppointment) => {
    const { id, plan, state, agentName, facilitatorName } = appointment;
    const other = t("with", { name: plan.agent === me ? facilitatorName : agentName });
    return (
      <Item key={id} title={plan.title} to={`${coachingPath}/${id}`} lines={[describeWhen(appointment), other]}>
        {state !== "scheduled" && <StateBadge state={state} />}
      </Item>
    );
  };
  return (
    <PolledPages<CoachingAppointment>
      path="/coaching-appointments"
      filters={{ attendee: me, open: String(isOpen) }}
      empty={<p className="muted">{t(isOpen ? "noUpcoming" : "noEarlier")}</p>}
    >
      {(items) => <ul className="activity-items">{(isOpen ? inOrder(items) : items).map(item)}</ul>}
    </PolledPages>
  );
}
