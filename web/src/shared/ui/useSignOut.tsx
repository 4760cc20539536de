import { useEffect, useState } from "react";
import { useLatest } from "../state";
import { formatList } from "../text";
import { ConfirmDialog } from "./Dialog";
import { toastError } from "./Toast";
import { t } from "./texts";

const sources = new Set<() => string[]>();

/** Makes signing out ask first while `names` returns the names of conversations or chats that have unsent input. */
export function useSignOutWarning(names: () => string[]): void {
  const source = useLatest(names);
  useEffect(() => {
    sources.add(source);
    return () => void sources.delete(source);
  }, [source]);
}

/** Returns a function that calls `signOut`, and the dialog with which it first asks about unsent input. */
export function useSignOut(signOut: () => Promise<unknown>) {
  const [names, setNames] = useState<string[]>([]);
  const run = () => {
    const unsent = [...new Set([...sources].flatMap((source) => source()))];
    if (unsent.length > 0) setNames(unsent);
    else signOut().catch(toastError);
  };
  const dialog = names.length > 0 && (
    <ConfirmDialog
      title={t("signOutQuestion")}
      description={t("signOutHint", { names: formatList(names) })}
      confirmLabel={t("signOutAnyway")}
      danger
      onConfirm={signOut}
      onClose={() => setNames([])}
    />
  );
  return { run, dialog };
}
