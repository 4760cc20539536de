import offlineIcon from "icons/wifi-off.svg";
import { useEffect, useState } from "react";
import { connectionState, events, isDegraded, outdatedLoads } from "../api";
import { useStore } from "../state";
import { Banner, Button } from "../ui";
import { t } from "./texts";

/** An interruption shorter than this is not worth a banner. */
const graceMs = 1000;

export function ConnectionBanner() {
  const state = useStore(connectionState);
  const isDown = state === "reconnecting" || state === "offline";
  const hasOutage = useStore(isDegraded);
  const hasProblem = useStore(outdatedLoads) > 0 || hasOutage || isDown;
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setVisible(hasProblem), hasProblem ? graceMs : 0);
    return () => clearTimeout(timer);
  }, [hasProblem]);

  if (!hasProblem || !isVisible) return null;
  if (!isDown) {
    return (
      <Banner tone="warning" flush>
        {t(hasOutage ? "degraded" : "outdated")}
      </Banner>
    );
  }
  const retry = state === "reconnecting" && (
    <Button size="small" onClick={events.reconnectNow}>
      {t("retryNow")}
    </Button>
  );
  return (
    <Banner tone="warning" icon={offlineIcon} flush action={retry}>
      {t(state)}
    </Banner>
  );
}
