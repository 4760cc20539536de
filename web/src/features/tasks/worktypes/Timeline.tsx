import type { Escalation, PriorityRule } from "../../../shared/api/generated";
import { nameOf } from "../../../shared/editing";
import { Banner, Section, type Tone } from "../../../shared/ui";
import { defaultPercent } from "./Deadlines";
import type { Draft, References } from "./documents";
import { describeDuration } from "./durations";
import { t } from "./texts";

interface Moment {
  /** The time since creation. Absent if it never comes. */
  seconds?: number | null;
  text: string;
  tone: Tone;
}

const day = 86_400;

function describeEscalation(
  { action, priority, queue, workbin }: Escalation,
  { queues, workbins }: References,
): string {
  if (action === "alert") return t("step.alert");
  if (action === "addPriority" && priority && priority < 0) return t("step.lowers", { points: -priority });
  return t(`step.${action}`, { target: priority ?? (queue ? nameOf(queues, queue) : nameOf(workbins, workbin)) });
}

function businessMoments({ slaSeconds, escalations, overflow }: Draft, references: References): Moment[] {
  const all: Escalation[] = [...(escalations ?? [])];
  if (overflow?.maxWaitSeconds)
    all.push({ afterSeconds: overflow.maxWaitSeconds, action: "moveToQueue", queue: overflow.queue });
  const steps = all.map(
    ({ atPercentOfSla, afterSeconds, ...step }): Moment => ({
      seconds: afterSeconds ?? (slaSeconds && (slaSeconds * (atPercentOfSla ?? defaultPercent)) / 100),
      text: describeEscalation(step, references),
      tone: "warning",
    }),
  );
  return [...steps, { seconds: slaSeconds, text: t("step.breach"), tone: "danger" }];
}

function describeRule({ addPriority, everySeconds, maximum, when }: PriorityRule): string {
  const once = t("step.addPriority", { target: addPriority ?? 0 });
  const step =
    everySeconds && maximum ? t("step.repeats", { step: once, period: describeDuration(everySeconds), maximum }) : once;
  return when?.length ? t("step.conditional", { step }) : step;
}

function clockMoments({ defaults, slaSeconds, dueSoonSeconds, reprioritise }: Draft, hasCalendar: boolean): Moment[] {
  const due = defaults?.dueSeconds;
  const target = due ?? (hasCalendar ? undefined : slaSeconds);
  const before = (lead?: number | null) => target && Math.max(0, target - (lead ?? 0));
  const raises = (reprioritise?.rules ?? []).map(
    (rule): Moment => ({
      seconds: rule.waitingSeconds ?? before(rule.dueWithinSeconds),
      text: describeRule(rule),
      tone: "accent",
    }),
  );
  if (reprioritise && raises.length === 0) raises.push({ seconds: before(day), text: t("step.ramp"), tone: "accent" });
  return [
    ...raises,
    { seconds: due && dueSoonSeconds && before(dueSoonSeconds), text: t("step.dueSoon"), tone: "warning" },
    { seconds: due, text: t("step.due"), tone: "danger" },
    { seconds: defaults?.expirationSeconds, text: t("step.expires"), tone: "neutral" },
  ];
}

/** Shows the course of an item that no agent takes. With a calendar, business time has a list of its own. */
export function Timeline({ type, references }: { type: Draft; references: References }) {
  const { queue, workbin } = type.defaults ?? {};
  const hasCalendar = !!(type.calendar || type.holidays);
  const isPulled = workbin && (type.distribution === "pull" || !queue);
  const target = isPulled ? nameOf(references.workbins, workbin) : queue && nameOf(references.queues, queue);
  const arrival: Moment = {
    seconds: 0,
    text: target ? t("step.arrives", { target }) : t("step.created"),
    tone: "success",
  };
  const business = [arrival, ...businessMoments(type, references)];
  const clock = clockMoments(type, hasCalendar);
  const lacksSla = !type.slaSeconds && type.escalations?.some(({ afterSeconds }) => afterSeconds === undefined);
  return (
    <Section title={t("timeline")} description={t("timelineAbout")}>
      {hasCalendar && <Moments moments={business} business />}
      <Moments moments={hasCalendar ? clock : [...business, ...clock]} />
      {lacksSla && <Banner tone="warning">{t("lacksSla")}</Banner>}
    </Section>
  );
}

function Moments({ moments, business }: { moments: Moment[]; business?: boolean }) {
  const timed = moments.flatMap(({ seconds, ...rest }, key) =>
    typeof seconds === "number" ? { seconds, key, ...rest } : [],
  );
  if (timed.length === 0) return null;
  return (
    <div className="worktypes-timeline">
      <h3>{t(business ? "businessTime" : "elapsedTime")}</h3>
      <ol>
        {timed
          .sort((a, b) => a.seconds - b.seconds)
          .map(({ key, seconds, text, tone }) => (
            <li key={key} data-tone={tone}>
              <span className="muted">{describeDuration(seconds, business)}</span> <span>{text}</span>
            </li>
          ))}
      </ol>
    </div>
  );
}
