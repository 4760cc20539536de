import { Avatar, Banner, Button, Skeleton } from "../../../../shared/ui";
import { maxFieldLength, useAutoFocus } from "../composer/useTextField";
import { moveOn } from "../navigation";
import { useDesktop } from "../state/context";
import type { Opening } from "../state/Openings";
import { t } from "../texts";

/**
 * Takes the agent's typing until the requested work arrives. It stays after a failure, because the agent may still be
 * typing.
 */
export function OpeningView({ id, opening: { title, text, hasFailed } }: { id: string; opening: Opening }) {
  const desktop = useDesktop();
  const field = useAutoFocus(true);
  const close = () => {
    moveOn(desktop, id);
    desktop.openings.remove(id);
  };
  return (
    <section className="conversation opening" aria-label={t("opening", { title })}>
      <header className="conversation-header">
        <Avatar name={title} />
        <div className="conversation-title">
          <h2 className="truncate">{title}</h2>
        </div>
      </header>
      {hasFailed ? (
        <Banner
          flush
          tone="danger"
          action={
            <Button size="small" onClick={close}>
              {t(text ? "discardAndClose" : "close")}
            </Button>
          }
        >
          {t("openingFailed")}
        </Banner>
      ) : (
        <Skeleton lines={4} />
      )}
      <div className="composer" data-kind="reply" data-tone="accent">
        <textarea
          ref={field}
          rows={4}
          dir="auto"
          aria-label={t("openingDraft")}
          maxLength={maxFieldLength}
          value={text}
          onChange={({ target }) => desktop.openings.update(id, { text: target.value })}
        />
        <div className="composer-tools">
          <span className="composer-hint">{t("openingHint")}</span>
        </div>
      </div>
    </section>
  );
}
