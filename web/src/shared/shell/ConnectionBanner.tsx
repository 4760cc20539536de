import offlineIcon from "icons/wifi-off.svg";
import { useEffect, useState } from "react";
import { connectionState, events } from "../api";
import { useStore } from "../state";
import { Banner, Button } from "../ui";
import { t } from "./texts";

/** An interruption shorter than this is not worth a banner. */
const graceMs = 1000;

export function ConnectionBanner() {
  const state = useStore(connectionState);
  const isDown = state === "reconnecting" || state === "offline";
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setVisible(isDown), isDown ? graceMs : 0);
    return () => clearTimeout(timer);
  }, [isDown]);

  if (!isDown || !isVisible) return null;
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
