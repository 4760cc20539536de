import { errorMessage, hasStatus } from "../api";
import { Banner, Button, toastError } from "../ui";
import { ConflictBanner } from "./ConflictBanner";
import { LeaveGuard } from "./LeaveGuard";
import { t } from "./texts";
import type { Draft } from "./useDraft";

/** Shows in a page's header whether the draft is saved, and saves it before the user leaves. */
export function DraftStatus<T>({ draft }: { draft: Draft<T> }) {
  return (
    <>
      <span className="editing-status muted">{t(draft.error ? "notSaved" : draft.isDirty ? "saving" : "saved")}</span>
      <LeaveGuard active={draft.isDirty} save={draft.flush} onDiscard={draft.discard} />
    </>
  );
}

/** Explains a failed save and offers the remedy. */
export function DraftBanner<T>({ draft }: { draft: Draft<T> }) {
  if (draft.error === undefined) return null;
  if (hasStatus(draft.error, 412)) {
    return (
      <ConflictBanner
        onReload={() => draft.reload().catch(toastError)}
        onOverwrite={() => draft.overwrite().catch(toastError)}
      />
    );
  }
  const retry = (
    <Button size="small" onClick={() => draft.flush().catch(toastError)}>
      {t("tryAgain")}
    </Button>
  );
  return (
    <Banner tone="danger" flush action={retry}>
      {t("saveFailed", { reason: errorMessage(draft.error) })}
    </Banner>
  );
}
