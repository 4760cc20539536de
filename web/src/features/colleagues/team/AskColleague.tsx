import askIcon from "icons/chat-left-dots.svg";
import closeIcon from "icons/x-lg.svg";
import { Suspense } from "react";
import { useStore } from "../../../shared/state";
import { Dialog, IconButton, isTextField, Skeleton, useCommands } from "../../../shared/ui";
import { AskPanel } from "./lazy";
import { useTeam } from "./state/context";
import { t } from "./texts";

export function useIsAsking(conversation: string): boolean {
  return useStore(useTeam().asking)[conversation] !== undefined;
}

export function AskColleagueCommand({ conversation }: { conversation: string }) {
  const team = useTeam();
  const isAsking = useIsAsking(conversation);
  const run = () => {
    // The next words are for a colleague, so they must not reach the reply while the pane loads.
    if (!isAsking && isTextField(document.activeElement)) document.activeElement.blur();
    team.ask(conversation, isAsking ? undefined : "");
  };
  useCommands([{ id: "team.ask", label: t("ask"), group: t("conversationGroup"), icon: askIcon, menu: "help", run }]);
  return null;
}

/** Team chat beside a customer's conversation, or above it if the screen has no room. */
export function AskColleaguePane({ conversation, isBeside }: { conversation: string; isBeside: boolean }) {
  const team = useTeam();
  const close = () => team.ask(conversation, undefined);
  const panel = (
    <div className="team-ask-panel">
      <Suspense fallback={<Skeleton />}>
        <AskPanel conversation={conversation} />
      </Suspense>
    </div>
  );
  return isBeside ? (
    <section className="team-ask" aria-label={t("ask")}>
      <header className="team-header">
        <h2 className="team-title">{t("ask")}</h2>
        <IconButton icon={closeIcon} label={t("close")} onClick={close} />
      </header>
      {panel}
    </section>
  ) : (
    <Dialog title={t("ask")} onClose={close}>
      {panel}
    </Dialog>
  );
}
