import playIcon from "icons/play.svg";
import { useState } from "react";
import { api, useAction, useLoad } from "../../../shared/api";
import type { TriggerPreview } from "../../../shared/api/generated";
import type { Editor } from "../../../shared/editing";
import { useDebounced } from "../../../shared/state";
import { Banner, Button, Field, Section, Select } from "../../../shared/ui";
import { actionOf, type Draft } from "./documents";
import { Json } from "./Json";
import { t } from "./texts";

const recentItems = 25;
const typingDelayMs = 300;

/** Tries the unsaved trigger on one of its newest items. */
export function Preview({ editor: { document, setError } }: { editor: Editor<Draft> }) {
  const { events, condition, attributes, inputs } = document;
  const division = useDebounced(document.division ?? undefined, typingDelayMs);
  const query = { division, worktype: document.worktypes?.join(",") || undefined, limit: recentItems };
  const listed = useLoad(
    (signal) => api.get("/workitems", { query: { ...query, sort: "-createdAt" }, signal }),
    [query],
  );
  const items = listed.data?.items.filter(({ worktype }) => worktype) ?? [];
  const [chosen, setChosen] = useState("");
  const item = (items.find(({ id }) => id === chosen) ?? items[0])?.id ?? "";
  const body = {
    item,
    event: events?.[0] ?? "changed",
    condition,
    attributes,
    inputs: actionOf(document) === "url" ? undefined : (inputs ?? {}),
  };
  const key = JSON.stringify(body);
  const [result, setResult] = useState<TriggerPreview & { key: string }>();
  const preview = useAction(() => {
    setError(undefined);
    return api.post("/trigger-previews", { body }).then((each) => setResult({ ...each, key }), setError);
  });
  return (
    <Section title={t("tryIt")} description={t("tryHint")}>
      <Field label={t("item")}>
        <span className="row">
          <Select value={item} disabled={!item} onChange={({ target }) => setChosen(target.value)}>
            {!item && !listed.loading && <option>{t("noItems")}</option>}
            {items.map(({ id, name, externalTag }) => (
              <option key={id} value={id}>
                {[name, externalTag].filter(Boolean).join(" · ")}
              </option>
            ))}
          </Select>
          <Button icon={playIcon} disabled={!item} busy={preview.busy} onClick={() => preview.run()}>
            {t("preview")}
          </Button>
        </span>
      </Field>
      {result?.key === key && (
        <>
          <Banner tone={result.error ? "danger" : result.matches ? "success" : "neutral"}>
            {result.error ?? t(result.matches ? "wouldRun" : "wouldSkip")}
          </Banner>
          {result.payload && result.payload !== "{}" && <Json text={result.payload} />}
        </>
      )}
    </Section>
  );
}
