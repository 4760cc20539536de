import { api, useLoad, usePolled } from "../../../shared/api";
import { useQueryParameter } from "../../../shared/router";
import { useDebounced } from "../../../shared/state";
import { Banner, LinkButton, SearchInput } from "../../../shared/ui";
import { HeldActions } from "./HeldActions";
import { OptionSelect } from "./OptionSelect";
import { states } from "./Outcome";
import { logPath, readPoints } from "./points";
import { TaskTable } from "./TaskTable";
import { t } from "./texts";

const results = [...states, "degraded" as const].map((state) => [state, t(state)] as const);

export function CapturedPage() {
  const [capturePoint, setPoint] = useQueryParameter("capturePoint");
  const [result, setResult] = useQueryParameter("state");
  const [tag, setTag] = useQueryParameter("externalTag");
  const externalTag = useDebounced(tag.trim(), 250);
  const points = useLoad(readPoints, []).data ?? [];
  const held = usePolled(
    (signal) => api.get("/captured-tasks", { query: { capturePoint, state: "held", limit: 1 }, signal }),
    [capturePoint],
  );
  const holder = held.data?.items[0]?.capturePoint;
  const showsAllHeld = holder === capturePoint && result === "held" && !tag;
  const state = states.find((each) => each === result);
  const review = (
    <LinkButton size="small" to={`${logPath}?capturePoint=${holder}&state=held`}>
      {t("review")}
    </LinkButton>
  );
  return (
    <div className="capture-tab">
      {holder && !showsAllHeld && (
        <Banner tone="warning" action={review} flush>
          {t("someHeld", { point: points.find(({ id }) => id === holder)?.name ?? holder })}
        </Banner>
      )}
      <div className="capture-toolbar">
        <OptionSelect
          label={t("point")}
          hideLabel
          options={[[undefined, t("allPoints")], ...points.map(({ id, name }) => [id, name] as const)]}
          value={capturePoint}
          onChange={(id) => setPoint(id ?? "")}
        />
        <OptionSelect
          label={t("result")}
          hideLabel
          options={[[undefined, t("allResults")], ...results]}
          value={result}
          onChange={(chosen) => setResult(chosen ?? "")}
        />
        <div>
          <SearchInput
            label={t("findTag")}
            maxLength={255}
            value={tag}
            onChange={({ target }) => setTag(target.value)}
          />
        </div>
        {showsAllHeld && (
          <div className="capture-buttons">
            <HeldActions point={capturePoint} onDone={held.reload} />
          </div>
        )}
      </div>
      <TaskTable query={{ capturePoint, state, externalTag, degraded: result === "degraded" ? "true" : undefined }} />
    </div>
  );
}
