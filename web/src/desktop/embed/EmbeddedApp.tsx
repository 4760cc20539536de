import signOutIcon from "icons/box-arrow-right.svg";
import desktopIcon from "icons/chat-square-dots.svg";
import { useEffect, useState } from "react";
import { api, sessionState, signOut, useLoad, useSession } from "../../api";
import { CallStrip, PhoneButton, PhoneProvider } from "../../phone";
import { isWithin, navigate, usePath } from "../../router";
import { type Area, ConnectionBanner, CrashBoundary, EntryCard, useEventStream } from "../../shell";
import { useStore } from "../../state";
import { Banner, Button, CommandPalette, IconButton, Modal, Skeleton, Toasts, toastError, WhenLoaded } from "../../ui";
import { DesktopPage } from "../DesktopPage";
import { DesktopProvider } from "../DesktopProvider";
import { desktopPath } from "../paths";
import { PresenceMenu } from "../presence/PresenceMenu";
import { useDesktop } from "../state/context";
import { UnreadBadge } from "../work/UnreadBadge";
import { ParentWindow } from "./ParentWindow";
import { t } from "./texts";
import { openSignIn, useEmbeddedSession } from "./useEmbeddedSession";
import "./EmbeddedApp.css";

/** The desktop without the shell, for a frame in a CRM. Of the other areas, only `activity` can be reached from it. */
export function EmbeddedApp({ id, activity }: { id: string; activity: Area }) {
  useEmbeddedSession(id);
  const embedding = useLoad(
    async (signal) => {
      const { allowedParents, showsActivity } = await api.get("/embed/{id}", { path: { id }, signal });
      return { parent: new ParentWindow(allowedParents), activity: showsActivity ? activity : undefined };
    },
    [id],
  );
  useEffect(() => embedding.data?.parent.start(), [embedding.data]);
  return (
    <div className="shell-window">
      <CrashBoundary>
        <WhenLoaded result={embedding}>{(loaded) => <Screen id={id} {...loaded} />}</WhenLoaded>
      </CrashBoundary>
      <Toasts />
    </div>
  );
}

function Screen({ id, parent, activity }: { id: string; parent: ParentWindow; activity?: Area }) {
  const { status, session } = useStore(sessionState);
  if (status === "unknown") return <Skeleton />;
  if (!session)
    return (
      <main className="shell-entry-screen">
        <SignIn id={id} description={t("signInHint")} />
      </main>
    );
  return (
    <PhoneProvider key={session.user.id}>
      <DesktopProvider>
        <Frame parent={parent} activity={activity} isSignedIn={status === "signedIn"} />
        {status === "expired" && (
          <Modal label={t("signIn")} className="shell-entry-screen">
            <SignIn id={id} description={t("sessionEnded")} />
          </Modal>
        )}
      </DesktopProvider>
    </PhoneProvider>
  );
}

function SignIn({ id, description }: { id: string; description: string }) {
  const [isBlocked, setBlocked] = useState(false);
  return (
    <EntryCard title={t("title")} description={description}>
      {isBlocked && <Banner tone="danger">{t("popupBlocked")}</Banner>}
      <Button variant="primary" onClick={() => setBlocked(!openSignIn(id))}>
        {t("signIn")}
      </Button>
    </EntryCard>
  );
}

function Frame({ parent, activity, isSignedIn }: { parent: ParentWindow; activity?: Area; isSignedIn: boolean }) {
  const desktop = useDesktop();
  const session = useSession();
  const path = usePath();
  const showsActivity = activity && isWithin(activity.path, path);
  useEventStream();
  useEffect(() => (isSignedIn ? parent.attach(desktop) : undefined), [parent, desktop, isSignedIn]);
  useEffect(() => () => navigate(desktopPath), []);
  return (
    <>
      <header className="embed-bar">
        <PresenceMenu />
        <PhoneButton />
        <UnreadBadge />
        <span className="embed-user muted truncate">{session.user.name}</span>
        {activity?.allows(session) && (
          <IconButton
            icon={showsActivity ? desktopIcon : activity.icon}
            label={showsActivity ? t("backToDesktop") : activity.label}
            onClick={() => navigate(showsActivity ? desktopPath : activity.path)}
          />
        )}
        <IconButton icon={signOutIcon} label={t("signOut")} onClick={() => signOut().catch(toastError)} />
      </header>
      <main className="embed-content" tabIndex={-1}>
        <ConnectionBanner />
        <CallStrip />
        {showsActivity ? <activity.Page /> : <DesktopPage />}
      </main>
      <CommandPalette />
    </>
  );
}
