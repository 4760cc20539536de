import { useState } from "react";
import { api } from "../../../shared/api";
import { Button, ConfirmDialog, toast } from "../../../shared/ui";
import { t } from "./texts";

const actions = ["discard", "release", "retry"] as const;
type Action = (typeof actions)[number];

/** The buttons for one held task, or without `task` for all of a capture point. */
export function HeldActions({ point, task, onDone }: { point: string; task?: string; onDone: () => void }) {
  const [asked, setAsked] = useState<Action>();
  const label = (action: Action) => t(task ? action : (`all.${action}` as const));
  const perform = async (action: Action) => {
    const body = { action, tasks: task ? [task] : undefined };
    const { count, hasMore } = await api.post("/capture-points/{id}/held-tasks", { path: { id: point }, body });
    toast(t(`done.${action}`, { count }));
    if (hasMore) toast(t("moreHeld"));
    onDone();
  };
  return (
    <>
      {actions.map((action) => (
        <Button key={action} variant={action === "retry" ? "primary" : "secondary"} onClick={() => setAsked(action)}>
          {label(action)}
        </Button>
      ))}
      {asked && (
        <ConfirmDialog
          title={label(asked)}
          description={t(`about.${asked}`)}
          confirmLabel={label(asked)}
          danger={asked === "discard"}
          onConfirm={() => perform(asked)}
          onClose={() => setAsked(undefined)}
        />
      )}
    </>
  );
}
