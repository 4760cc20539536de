import { errorMessage, hasStatus } from "../../../shared/api";
import type { Editor } from "../../../shared/editing";
import { Banner, Button } from "../../../shared/ui";
import { t } from "./texts";

interface DraftFailureProps {
  editor: Editor;
  error: unknown;
  onRetry: () => void;
}

/** The failure of a request that contains the unsaved bot. Mistakes in the bot can be shown at their fields. */
export function DraftFailure({ editor, error, onRetry }: DraftFailureProps) {
  const isInDraft = hasStatus(error, 422) && Object.keys(error.fieldErrors).some((at) => at.startsWith("/document"));
  const actions = (
    <div className="bots-actions">
      {isInDraft && (
        <Button size="small" onClick={() => editor.setError(error.within("/document"))}>
          {t("showMistakes")}
        </Button>
      )}
      <Button size="small" onClick={onRetry}>
        {t("tryAgain")}
      </Button>
    </div>
  );
  return (
    <Banner tone="danger">
      {isInDraft ? t("hasMistakes") : errorMessage(error)}
      {actions}
    </Banner>
  );
}
