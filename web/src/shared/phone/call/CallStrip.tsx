import { useEffect, useLayoutEffect } from "react";
import { useSession } from "../../api";
import type { PhoneCall } from "../../api/generated";
import { useStore } from "../../state";
import { LinkButton, notify, playNotes } from "../../ui";
import { ringNotes } from "../audio/speaker";
import { usePhone, useSoftphone } from "../context";
import { t } from "../texts";
import { CallBar } from "./CallBar";
import { DirectCall, RecordingBadge } from "./DirectCall";

const ringIntervalMs = 2500;

/** The user's calls above whichever page is open, except for one that the page shows itself. */
export function CallStrip() {
  const { calls, status } = usePhone();
  const onScreen = useStore(useSoftphone().callOnScreen);
  const hasDesktop = useSession().permissions.includes("desktop.use");
  const incoming = calls.find(({ state }) => state === "incoming");
  return (
    <>
      {incoming && status === "on" && <Ringing key={incoming.id} id={incoming.id} caller={partyOf(incoming)} />}
      {calls
        .filter(({ id }) => id !== onScreen)
        .map((call) =>
          call.isDirect ? (
            <DirectCall key={call.id} call={call} title={partyOf(call)} />
          ) : (
            <CallBar key={call.id} call={call} title={partyOf(call)} canHold={false}>
              <RecordingBadge call={call} />
              {call.conversation && hasDesktop && call.state !== "listening" && (
                <LinkButton variant="ghost" to={`/desktop/${encodeURIComponent(call.conversation)}`}>
                  {t("openConversation")}
                </LinkButton>
              )}
            </CallBar>
          ),
        )}
    </>
  );
}

/** Takes a call out of the strip while the component shows its controls. */
export function useCallOnScreen(call: string | undefined): void {
  const { callOnScreen } = useSoftphone();
  useLayoutEffect(() => {
    callOnScreen.set(call);
    return () => callOnScreen.set(undefined);
  }, [callOnScreen, call]);
}

function partyOf({ name, number }: PhoneCall): string {
  return [name, number].filter(Boolean).join(" · ") || t("unknownCaller");
}

function Ringing({ id, caller }: { id: string; caller: string }) {
  useEffect(() => {
    const notification = notify(id, t("state.incoming"), caller);
    const timer = setInterval(() => playNotes(ringNotes), ringIntervalMs);
    playNotes(ringNotes);
    return () => {
      clearInterval(timer);
      notification?.close();
    };
  }, [id, caller]);
  return (
    <p className="visually-hidden" role="alert">
      {t("state.incoming")}: {caller}
    </p>
  );
}
