import { api, signOut, useLoad, useSession } from "../../../../shared/api";
import { usePageTitle, useQueryParameter } from "../../../../shared/router";
import { EntryCard } from "../../../../shared/shell";
import { Button, toastError, WhenLoaded } from "../../../../shared/ui";
import { t } from "./texts";

/** The pop-up's last page. It is a first-party window, so it has the cookie, and passes a token to the frame. */
export function SignInPopup() {
  const [desktop] = useQueryParameter("desktop");
  const isAgent = useSession().permissions.includes("desktop.use");
  usePageTitle(t("title"));
  const outcome = useLoad(async () => {
    if (!isAgent) return t("agentsOnly");
    const grant = await api.post("/session/embed-token", { body: { desktop } });
    // Only an opener on Tandem's own origin receives it, and then closes this window. An identity provider's
    // Cross-Origin-Opener-Policy can have cut the link; the second attempt does not visit the provider.
    window.opener?.postMessage({ grant }, location.origin);
    return t("returnToFrame");
  }, [desktop, isAgent]);
  return (
    <main className="shell-entry-screen">
      <EntryCard title={t("title")}>
        <WhenLoaded result={outcome}>{(text) => <p>{text}</p>}</WhenLoaded>
        <Button onClick={() => signOut().catch(toastError)}>{t("otherUser")}</Button>
      </EntryCard>
    </main>
  );
}
