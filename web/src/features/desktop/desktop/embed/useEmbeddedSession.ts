import { useEffect } from "react";
import { api, bearerToken, beginSession, hasStatus, serverNow, sessionState } from "../../../../shared/api";
import type { EmbedGrant } from "../../../../shared/api/generated";

export const popupPath = "/embed-sign-in";

/** Half of a token's life, which leaves time for failures and for the slow timers of a hidden tab. */
const renewBeforeMs = 300_000;
const checkIntervalMs = 20_000;

let popup: Window | null = null;

/** Returns false if the browser blocks the window. */
export function openSignIn(desktop: string): boolean {
  popup?.close();
  popup = window.open(`${popupPath}?desktop=${encodeURIComponent(desktop)}`, "_blank", "popup,width=480,height=680");
  return popup !== null;
}

/** Takes the token from the pop-up or from before a reload, and renews it until the session ends. */
export function useEmbeddedSession(desktop: string): void {
  useEffect(() => {
    const key = `tandem.embed.${desktop}`;
    let renewAt = 0;
    const adopt = ({ token, expiresAt, session }: EmbedGrant) => {
      renewAt = Date.parse(expiresAt) - renewBeforeMs;
      storage()?.setItem(key, token);
      bearerToken.set(token);
      beginSession(session);
    };
    const renew = async () => {
      const token = bearerToken.get();
      if (!token || serverNow() < renewAt) return;
      try {
        const grant = await api.post("/session/embed-token", { body: { desktop } });
        if (bearerToken.get() === token) adopt(grant);
      } catch (error) {
        // Unless the server has refused the token, the next check tries again.
        if (bearerToken.get() !== token || !hasStatus(error, 401, 403)) return;
        if (hasStatus(error, 401)) renewAt = Infinity;
        if (sessionState.get().status === "unknown") sessionState.set({ status: "signedOut" });
      }
    };
    const receive = ({ source, origin, data }: MessageEvent<{ grant?: EmbedGrant } | null>) => {
      if (!popup || source !== popup || origin !== location.origin || !data?.grant) return;
      adopt(data.grant);
      popup.close();
    };
    const unsubscribe = sessionState.subscribe(() => {
      if (sessionState.get().status !== "signedOut") return;
      storage()?.removeItem(key);
      bearerToken.set(undefined);
    });
    bearerToken.set(storage()?.getItem(key) ?? undefined);
    if (bearerToken.get()) renew();
    else sessionState.set({ status: "signedOut" });
    const timer = setInterval(renew, checkIntervalMs);
    window.addEventListener("message", receive);
    return () => {
      unsubscribe();
      clearInterval(timer);
      window.removeEventListener("message", receive);
    };
  }, [desktop]);
}

/** A browser can refuse storage to a frame. The token then lives only in memory. */
function storage(): Storage | undefined {
  try {
    return sessionStorage;
  } catch {
    return undefined;
  }
}
