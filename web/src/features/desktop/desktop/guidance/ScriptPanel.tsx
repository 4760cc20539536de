import { ScriptForm } from "../../../../shared/conversation";
import { canUseScript, type Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t } from "../texts";

export function ScriptPanel({ work }: { work: Work }) {
  const session = useDesktop().conversation(work.id)?.script;
  return (
    <section id="conversation-script" className="guidance-script" aria-label={t("script")} tabIndex={-1}>
      {session && <ScriptForm session={session} readOnly={!canUseScript(work)} />}
    </section>
  );
}
