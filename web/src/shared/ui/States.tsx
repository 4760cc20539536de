import errorIcon from "icons/exclamation-triangle.svg";
import type { ReactNode } from "react";
import { errorMessage, type Loaded } from "../api";
import type { Tone } from "./Badge";
import { Button } from "./Button";
import { Icon } from "./Icon";
import { Skeleton } from "./Loading";
import { t } from "./texts";
import "./States.css";

interface EmptyStateProps {
  icon: string;
  title: string;
  /** Says what to do next. */
  description?: string;
  action?: ReactNode;
  tone?: Tone;
  /** Use `h1` when the state is the whole page. */
  titleElement?: "p" | "h1";
}

export function EmptyState({ icon, title, description, action, tone = "neutral", titleElement }: EmptyStateProps) {
  const Title = titleElement ?? "p";
  return (
    <div className="ui-state" role={tone === "danger" ? "alert" : undefined}>
      <span className="ui-state-icon" data-tone={tone}>
        <Icon icon={icon} size={20} />
      </span>
      <Title className="ui-state-title">{title}</Title>
      {description && <p className="muted">{description}</p>}
      {action && <div className="ui-state-action row">{action}</div>}
    </div>
  );
}

export function ErrorState({ error, onRetry }: { error: unknown; onRetry: () => void }) {
  return (
    <EmptyState
      icon={errorIcon}
      tone="danger"
      title={t("loadFailed")}
      description={errorMessage(error)}
      action={<Button onClick={onRetry}>{t("tryAgain")}</Button>}
    />
  );
}

/** Shows a skeleton or the error until a `useLoad` result has data, and then its children. */
export function WhenLoaded<T>({ result, children }: { result: Loaded<T>; children: (data: T) => ReactNode }) {
  if (result.data !== undefined) return <>{children(result.data)}</>;
  return result.error === undefined ? <Skeleton /> : <ErrorState error={result.error} onRetry={result.reload} />;
}
