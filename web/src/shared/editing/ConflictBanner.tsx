import { Banner, Button } from "../ui";
import { t } from "./texts";

export const conflictMessage = t("conflict");

/** Lets the user choose between their own changes and those that another editor saved first. */
export function ConflictBanner({ onReload, onOverwrite }: { onReload: () => void; onOverwrite: () => void }) {
  const choices = (
    <span className="row">
      <Button size="small" onClick={onReload}>
        {t("conflictReload")}
      </Button>
      <Button size="small" onClick={onOverwrite}>
        {t("conflictOverwrite")}
      </Button>
    </span>
  );
  return (
    <div className="editing-conflict" role="alert">
      <Banner tone="warning" flush action={choices}>
        {conflictMessage}
      </Banner>
    </div>
  );
}
