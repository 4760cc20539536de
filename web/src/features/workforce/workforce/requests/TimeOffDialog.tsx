import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { TimeOffDay, TimeOffRequest } from "../../../../shared/api/generated";
import { useFields } from "../../../../shared/state";
import { addDays, asDate, daysBetween, formatDay } from "../../../../shared/text";
import {
  Checkbox,
  Field,
  FieldGroup,
  FormDialog,
  Input,
  rejectFields,
  Select,
  toast,
  WhenLoaded,
} from "../../../../shared/ui";
import { Options } from "../Options";
import { clockAt, minute } from "../schedules/clock";
import { formatHours } from "../schedules/format";
import { type Team, useTeamOverview } from "./parts";
import { partOf } from "./TimeOffItem";
import { t } from "./texts";

interface TimeOffDialogProps {
  /** The request to change. */
  request?: TimeOffRequest;
  teams: readonly Team[];
  /** The page's filters, which a new request starts from. */
  defaults: { team?: string; agent: string; date?: string };
  onSaved: () => void;
  onClose: () => void;
}

const [mostDays, daysInOneRead] = [366, 62];

async function readDays(agent: string, code: string, first: string, count: number, signal: AbortSignal) {
  const reads = Array.from({ length: Math.ceil(count / daysInOneRead) }, (_, index) => {
    const skipped = index * daysInOneRead;
    const query = { agent, code, from: addDays(first, skipped), days: Math.min(daysInOneRead, count - skipped) };
    return api.get("/time-off-days", { query, signal });
  });
  return (await Promise.all(reads)).flatMap(({ items }) => items);
}

/** Adds or changes an agent's time off. Of the days in its range, the workdays are chosen at first. */
export function TimeOffDialog({ request, teams, defaults, onSaved, onClose }: TimeOffDialogProps) {
  const part = request && partOf(request);
  const { values, set, bind } = useFields({
    team: request?.managementUnit ?? defaults.team ?? teams[0]?.id,
    agent: request?.agent ?? defaults.agent,
    code: request?.code ?? "time-off",
    first: request?.dates[0] ?? defaults.date ?? "",
    last: request?.dates.at(-1) ?? "",
    isPart: !!part,
    from: part ? clockAt(part.start, "UTC") : "09:00",
    to: part ? clockAt(part.end, "UTC") : "12:00",
    note: request?.note ?? "",
  });
  const { agent, code, first, isPart, from, to } = values;
  const overview = useTeamOverview(teams.find(({ id }) => id === values.team)).data;
  const count = daysBetween(first, values.last || first) + 1;
  const isRange = !!asDate(first) && count >= 1 && count <= mostDays;
  const days = useLoad(
    async (signal) => (agent && isRange ? readDays(agent, code, first, count, signal) : []),
    [agent, code, first, count],
  );
  const [toggled, setToggled] = useState<Record<string, boolean>>({});
  const wasInRange = (date: string) =>
    request?.dates.some((each) => each <= date) && request.dates.some((each) => each >= date);
  const isChosen = ({ date, isWorkday }: TimeOffDay) =>
    toggled[date] ?? (request && wasInRange(date) ? request.dates.includes(date) : isWorkday || count === 1);

  const submit = async () => {
    const dates = (days.data ?? []).filter(isChosen).map(({ date }) => date);
    rejectFields({
      "/agent": !agent && t("chooseAgent"),
      "/first": !asDate(first) && t("chooseDay"),
      "/last": !!asDate(first) && !isRange && t("badRange"),
      "/dates": !!agent && isRange && dates.length === 0 && t("chooseDay"),
    });
    const hours = isPart && { from, to: to === "00:00" ? "24:00" : to };
    const body = { agent, code, dates, note: values.note.trim() || undefined, ...hours };
    const { state } = await (request
      ? api.put("/time-off-requests/{id}", { path: { id: String(request.id) }, body })
      : api.post("/time-off-requests", { body }));
    toast(t(state === "approved" || state === "waitlisted" ? `saved.${state}` : "saved.pending"));
    onSaved();
  };
  const chooseTeam = (id: string) => {
    set("team", id);
    set("agent", "");
    set("code", "time-off");
  };
  return (
    <FormDialog
      title={request ? t("editTitle", { name: request.agentName }) : t("addTimeOff")}
      description={request && t("editAbout")}
      submitLabel={t(request ? "save" : "add")}
      disabled={!days.data}
      onSubmit={submit}
      onClose={onClose}
    >
      {(errors) => (
        <>
          {!request && teams.length > 1 && (
            <Field label={t("team")}>
              <Select value={values.team} onChange={({ target }) => chooseTeam(target.value)}>
                <Options options={teams} />
              </Select>
            </Field>
          )}
          {!request && (
            <Field label={t("agent")} error={errors["/agent"]}>
              <Select value={agent} onChange={({ target }) => set("agent", target.value)}>
                <option value="" />
                <Options options={overview?.agents ?? []} />
              </Select>
            </Field>
          )}
          {overview && overview.activities.length > 1 && (
            <Field label={t("code")} error={errors["/code"]}>
              <Select value={code} onChange={({ target }) => set("code", target.value)}>
                <Options options={overview.activities} />
              </Select>
            </Field>
          )}
          <div className="editing-pair">
            <Field label={t("firstDay")} error={errors["/first"]}>
              <Input type="date" {...bind("first")} />
            </Field>
            <Field label={t("lastDay")} optional error={errors["/last"]}>
              <Input type="date" min={first} {...bind("last")} />
            </Field>
          </div>
          {agent && isRange && (
            <FieldGroup label={t("days")} error={errors["/dates"]}>
              <WhenLoaded result={days}>
                {(items) => (
                  <div className="requests-days">
                    {items.map((day) => (
                      <Checkbox
                        key={day.date}
                        label={formatDay(day.date)}
                        hint={remarkOn(day)}
                        checked={isChosen(day)}
                        onChange={(checked) => setToggled({ ...toggled, [day.date]: checked })}
                      />
                    ))}
                  </div>
                )}
              </WhenLoaded>
            </FieldGroup>
          )}
          <Checkbox label={t("partOfDay")} checked={isPart} onChange={(checked) => set("isPart", checked)} />
          {isPart && (
            <div className="editing-pair">
              {(["from", "to"] as const).map((name) => (
                <Field key={name} label={t(name)} error={errors[`/${name}`]}>
                  <Input type="time" step={900} {...bind(name)} />
                </Field>
              ))}
            </div>
          )}
          <Field label={t("note")} optional error={errors["/note"]}>
            <Input maxLength={500} autoComplete="off" {...bind("note")} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}

function remarkOn({ isWorkday, limitMinutes, approvedMinutes }: TimeOffDay): string | undefined {
  if (!isWorkday) return t("noWorkday");
  if (typeof limitMinutes !== "number") return undefined;
  const left = limitMinutes - approvedMinutes;
  return left > 0 ? t("left", { hours: formatHours(left * minute) }) : t("full");
}
