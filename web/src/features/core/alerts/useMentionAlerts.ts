import { useEffect, useRef } from "react";
import { api } from "../../../shared/api";
import type { InboxAlert } from "../../../shared/api/generated";
import { recordsPath } from "../../../shared/history";
import { isWithin, navigate, usePath } from "../../../shared/router";
import { notify, playNotes, toast, usePageIsVisible } from "../../../shared/ui";

const chime = [784, 988];

/** Announces a mention that arrives while the app is open, and acknowledges one whose conversation is on screen. */
export function useMentionAlerts(open: readonly InboxAlert[] | undefined): void {
  const path = usePath();
  const isVisible = usePageIsVisible();
  const newestSeen = useRef<number>();
  useEffect(() => {
    if (!open) return;
    for (const { id, title, detail, link } of open) {
      if (!link || !isWithin(recordsPath, link)) continue;
      if (Number(id) > (newestSeen.current ?? Infinity)) {
        toast(title, "accent");
        playNotes(chime);
        notify(link, title, detail, () => navigate(link));
      }
      // After a failure the alert stays in the inbox, where the user can acknowledge it.
      if (link === path && isVisible)
        api.post("/alerts/acknowledge", { body: { alerts: [id] } }).catch(() => undefined);
    }
    newestSeen.current = Math.max(newestSeen.current ?? 0, Number(open[0]?.id ?? 0));
  }, [open, path, isVisible]);
}
