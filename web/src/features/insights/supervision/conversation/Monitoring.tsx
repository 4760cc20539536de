import eyeIcon from "icons/eye.svg";
import { useEffect } from "react";
import { api, useAction, useSession } from "../../../../shared/api";
import type { Conversation } from "../../../../shared/api/generated";
import { useLatest } from "../../../../shared/state";
import { Button, toastError } from "../../../../shared/ui";
import { t } from "../texts";

const stop = (id: string, segment: string) =>
  api.delete("/conversations/{id}/participants/{segment}", { path: { id, segment }, keepalive: true });

/** Returns the user's segment while they monitor the conversation, and ends it when the panel or the tab closes. */
export function useMonitoring({ id, segments }: Conversation, isEnabled: boolean): string | undefined {
  const me = useSession().user.id;
  const segment = segments.find(
    ({ agent, role, state }) => isEnabled && agent === me && role === "monitor" && state === "connected",
  )?.id;
  const leave = useLatest(() => {
    // If this fails, the segment ends with the conversation.
    if (segment) stop(id, segment).catch(() => undefined);
  });
  useEffect(() => {
    window.addEventListener("pagehide", leave);
    return () => {
      window.removeEventListener("pagehide", leave);
      leave();
    };
  }, [leave]);
  return segment;
}

export function MonitorButton({ id, segment, onChange }: { id: string; segment?: string; onChange: () => void }) {
  const start = () => api.post("/conversations/{id}/participants", { path: { id }, body: { role: "monitor" } });
  const toggle = useAction(() => (segment ? stop(id, segment) : start()).then(onChange, toastError));
  return (
    <Button variant={segment ? "secondary" : "primary"} icon={eyeIcon} busy={toggle.busy} onClick={() => toggle.run()}>
      {t(segment ? "stopMonitoring" : "monitor")}
    </Button>
  );
}
