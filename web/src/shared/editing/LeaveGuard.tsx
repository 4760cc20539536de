import { useState } from "react";
import { useLeaveGuard } from "../router";
import { ConfirmDialog } from "../ui";
import { t } from "./texts";

interface LeaveGuardProps {
  active: boolean;
  /** Tried first. The question appears only if it fails. */
  save?: () => Promise<unknown>;
  onDiscard?: () => void;
}

/** Asks before the user leaves a page with unsaved changes. */
export function LeaveGuard({ active, save, onDiscard }: LeaveGuardProps) {
  const [pending, setPending] = useState<{ leave: () => void }>();
  useLeaveGuard(active, (leave) => (save ? save().then(leave, () => setPending({ leave })) : setPending({ leave })));
  if (!pending) return null;
  const discard = () => {
    onDiscard?.();
    pending.leave();
  };
  return (
    <ConfirmDialog
      title={t("leaveTitle")}
      description={t("leaveDescription")}
      confirmLabel={t("leaveConfirm")}
      danger
      onConfirm={discard}
      onClose={() => setPending(undefined)}
    />
  );
}
