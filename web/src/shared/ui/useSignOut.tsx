import { useEffect, useState } from "react";
import { useLatest } from "../state";
import { formatList } from "../text";
import { ConfirmDialog } from "./Dialog";
import { toastError } from "./Toast";
import { t } from "./texts";

/** `unsent`: conversations or chats with input that the server lacks. `assigned`: work that the user would lose. */
type Concern = "unsent" | "assigned";

const sources = new Map<() => string[], Concern>();

/** Makes signing out ask first while `names` returns any names. */
export function useSignOutWarning(names: () => string[], concern: Concern = "unsent"): void {
  const source = useLatest(names);
  useEffect(() => {
    sources.set(source, concern);
    return () => void sources.delete(source);
  }, [source, concern]);
}

function namesOf(wanted: Concern): string[] {
  return [...new Set([...sources].flatMap(([source, concern]) => (concern === wanted ? source() : [])))];
}

/** Returns a function that calls `signOut`, and the dialog with which it first asks about unsent input and open work. */
export function useSignOut(signOut: () => Promise<unknown>) {
  const [question, setQuestion] = useState<{ title: string; description: string }>();
  const run = () => {
    const [unsent, assigned] = [namesOf("unsent"), namesOf("assigned")];
    const hints = [
      unsent.length > 0 && t("signOutHint", { names: formatList(unsent) }),
      assigned.length > 0 && t("signOutWorkHint", { names: formatList(assigned) }),
    ].filter(Boolean);
    const title = t(unsent.length > 0 ? "signOutQuestion" : "signOutWorkQuestion");
    if (hints.length > 0) setQuestion({ title, description: hints.join(" ") });
    else signOut().catch(toastError);
  };
  const dialog = question && (
    <ConfirmDialog
      {...question}
      confirmLabel={t("signOutAnyway")}
      danger
      onConfirm={signOut}
      onClose={() => setQuestion(undefined)}
    />
  );
  return { run, dialog };
}
