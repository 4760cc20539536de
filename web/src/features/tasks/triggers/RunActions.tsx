import { useState } from "react";
import { api, useAction } from "../../../shared/api";
import type { TriggerRunSelection } from "../../../shared/api/generated";
import { Button, ConfirmDialog, toast, toastError } from "../../../shared/ui";
import { t } from "./texts";

interface RunActionsProps {
  selection: TriggerRunSelection;
  /** Otherwise the run is pending, and can only be retried. */
  isDead: boolean;
  onDone: () => void;
}

/** Redelivers or discards one run, or all that a filter selects. */
export function RunActions({ selection: body, isDead, onDone }: RunActionsProps) {
  const [isDiscarding, setDiscarding] = useState(false);
  const redeliver = useAction(() =>
    api.post("/trigger-runs/redeliver", { body }).then(({ count }) => {
      toast(t("redelivered", { count }));
      onDone();
    }, toastError),
  );
  const scope = body.run ? "" : "All";
  return (
    <>
      {isDead && <Button onClick={() => setDiscarding(true)}>{t(`discard${scope}`)}</Button>}
      <Button variant="primary" busy={redeliver.busy} onClick={() => redeliver.run()}>
        {isDead ? t(`redeliver${scope}`) : t("retryNow")}
      </Button>
      {isDiscarding && (
        <ConfirmDialog
          title={t("discardTitle")}
          description={t("discardHint")}
          confirmLabel={t("discard")}
          danger
          onConfirm={() => api.post("/trigger-runs/discard", { body }).then(onDone)}
          onClose={() => setDiscarding(false)}
        />
      )}
    </>
  );
}
