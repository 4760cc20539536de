import { useState } from "react";
import { serverNow, useLoad } from "../../../../shared/api";
import { type Listed, readLists } from "../../../../shared/editing";
import { Field, Select } from "../../../../shared/ui";
import { t } from "./texts";

const periods = ["7", "30", "365"] as const;

/** Chooses past interactions by period and queue. */
export function useScope() {
  const [now] = useState(serverNow);
  const [days, setDays] = useState("30");
  const [queue, setQueue] = useState("");
  const queues = useLoad((signal) => readLists<{ queues?: Listed[] }>(["queues"], signal), []).data?.queues;
  const criteria = { from: new Date(now - Number(days) * 86_400_000).toISOString(), queues: queue ? [queue] : [] };
  const scopeFields = (
    <>
      <Field label={t("period")}>
        <Select value={days} onChange={({ target }) => setDays(target.value)}>
          {periods.map((each) => (
            <option key={each} value={each}>
              {t(`period.${each}`)}
            </option>
          ))}
        </Select>
      </Field>
      <Field label={t("queue")}>
        <Select value={queue} onChange={({ target }) => setQueue(target.value)}>
          <option value="">{t("allQueues")}</option>
          {queues?.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </Select>
      </Field>
    </>
  );
  return { criteria, scopeFields };
}
