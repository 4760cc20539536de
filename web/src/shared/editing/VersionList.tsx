import historyIcon from "icons/clock-history.svg";
import { useState } from "react";
import { formatDateTime } from "../text";
import { Badge, Button, ConfirmDialog, EmptyState } from "../ui";
import { t } from "./texts";

export interface ListedVersion {
  version: number;
  publishedAt: string;
  author?: string | null;
  note?: string | null;
}

interface VersionListProps {
  versions: readonly ListedVersion[];
  selected?: number;
  /** The version in use, or null if there is none. The default is the newest. */
  live?: number | null;
  onSelect: (version: number) => void;
  /** Called after the user has confirmed. Absent without the right to publish. */
  onRollBack?: (version: number) => Promise<unknown>;
}

/** Lists published versions, starting with the newest. */
export function VersionList({ versions, selected, live, onSelect, onRollBack }: VersionListProps) {
  const [target, setTarget] = useState<number>();
  if (versions.length === 0)
    return <EmptyState icon={historyIcon} title={t("noVersions")} description={t("noVersionsHint")} />;
  const sorted = [...versions].sort((a, b) => b.version - a.version);
  return (
    <>
      <ul className="editing-list" aria-label={t("versions")}>
        {sorted.map(({ version, publishedAt, author, note }, index) => (
          <li key={version}>
            <button
              type="button"
              className="editing-entry"
              aria-current={version === selected}
              onClick={() => onSelect(version)}
            >
              <span>
                <strong>{t("version", { version })}</strong> {note}{" "}
                <small>{[author, formatDateTime(publishedAt)].filter(Boolean).join(" · ")}</small>
              </span>
            </button>
            {(live === undefined ? index === 0 : version === live) && <Badge tone="success">{t("live")}</Badge>}
            {index > 0 && onRollBack && (
              <Button size="small" aria-label={t("rollBackTo", { version })} onClick={() => setTarget(version)}>
                {t("rollBack")}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {target !== undefined && (
        <ConfirmDialog
          title={t("rollBackTo", { version: target })}
          description={t("rollBackHint")}
          confirmLabel={t("rollBack")}
          onConfirm={() => onRollBack?.(target)}
          onClose={() => setTarget(undefined)}
        />
      )}
    </>
  );
}
