import { t } from "./texts";
import "./Loading.css";

export function Spinner({ decorative }: { decorative?: boolean }) {
  return decorative ? (
    <span className="ui-spinner" aria-hidden="true" />
  ) : (
    <span className="ui-spinner" role="status" aria-label={t("loading")} />
  );
}

const lineWidths = [62, 84, 48, 73, 55, 80, 41, 68];

/** Grey lines, at most eight, that hold the place of content while it loads. */
export function Skeleton({ lines = 4 }: { lines?: number }) {
  return (
    <div className="ui-skeleton" role="status" aria-label={t("loading")}>
      {lineWidths.slice(0, lines).map((width) => (
        <span key={width} style={{ width: `${width}%` }} />
      ))}
    </div>
  );
}
