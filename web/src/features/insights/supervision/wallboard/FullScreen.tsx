import exitIcon from "icons/fullscreen-exit.svg";
import { type ReactNode, useEffect } from "react";
import { useServerNow } from "../../../../shared/api";
import { navigate, usePageTitle } from "../../../../shared/router";
import { formatTime } from "../../../../shared/text";
import { IconButton } from "../../../../shared/ui";
import { viewPath } from "../filters";
import { t } from "../texts";

const leave = () => navigate(viewPath("wallboard"), { replace: true });

/** If the browser refuses full screen, the wallboard still fills its window. */
export function enterFullScreen(): void {
  navigate(viewPath("wallboard", { screen: "full" }));
  document.documentElement.requestFullscreen?.().catch(() => undefined);
}

/** The frame for a screen on the wall: no navigation, and type that grows with the screen. */
export function FullScreen({ children }: { children: ReactNode }) {
  const now = useServerNow();
  usePageTitle(t("view.wallboard"));
  useEffect(() => {
    const followBrowser = () => document.fullscreenElement || leave();
    document.addEventListener("fullscreenchange", followBrowser);
    return () => {
      document.removeEventListener("fullscreenchange", followBrowser);
      if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
    };
  }, []);
  return (
    <div className="live-screen">
      <div className="live-screen-header row">
        <h1>{t("view.wallboard")}</h1>
        <span className="live-digits">{formatTime(now)}</span>
        <IconButton icon={exitIcon} label={t("leaveFullScreen")} onClick={leave} />
      </div>
      {children}
    </div>
  );
}
