import imageIcon from "icons/image.svg";
import { useEffect, useRef, useState } from "react";
import { api, basePath, errorMessage, useLoad } from "../../../../shared/api";
import type { ReceivedMessage } from "../../../../shared/api/generated";
import { downloadWithToken, MailFrame, type ShownHtml, TextContent } from "../../../../shared/conversation";
import { Badge, Banner, Button } from "../../../../shared/ui";
import { t } from "../texts";
import { MailCard } from "./MailCard";

/** A customer's mail. Its text stays until the HTML is shown, and the HTML loads once the mail is in view. */
export function ReceivedMail({ received, text }: { received: ReceivedMessage; text: string }) {
  const { conversation: id, details } = received;
  const { original: fileId, hasHtml, hasQuoted } = details;
  const [isPlain, setPlain] = useState(false);
  const [showsQuoted, setShowsQuoted] = useState(false);
  const [shown, setShown] = useState<ShownHtml>();
  const [tools, wasSeen] = useSeen();
  const isNeeded = hasHtml ? wasSeen : showsQuoted;
  const {
    data: body,
    error,
    reload,
  } = useLoad(
    async (signal) =>
      isNeeded && fileId
        ? api.get("/conversations/{id}/files/{fileId}/mail", { path: { id, fileId }, signal })
        : undefined,
    [fileId, isNeeded],
  );
  const formatted = isPlain ? undefined : shown;
  return (
    <MailCard headers={headersOf(received)}>
      {details.charsetProblem && <Banner tone="warning">{t("charsetProblem")}</Banner>}
      {!formatted && <TextContent text={text} />}
      {!formatted && showsQuoted && body?.quotedText && (
        <blockquote className="mail-aside" dir="auto">
          {body.quotedText}
        </blockquote>
      )}
      {body?.html && !isPlain && <MailFrame body={body} isFolded={!!hasQuoted && !showsQuoted} onShown={setShown} />}
      {error !== undefined && (
        <Banner
          tone="warning"
          action={
            <Button size="small" onClick={reload}>
              {t("tryAgain")}
            </Button>
          }
        >
          {t("bodyFailed", { reason: errorMessage(error) })}
        </Banner>
      )}
      <div ref={tools} className="mail-tools">
        {hasQuoted && formatted?.hasQuotes !== false && (
          <Button size="small" variant="ghost" onClick={() => setShowsQuoted(!showsQuoted)}>
            {t(showsQuoted ? "hideQuoted" : "showQuoted")}
          </Button>
        )}
        {shown && (
          <Button size="small" variant="ghost" onClick={() => setPlain(!isPlain)}>
            {t(isPlain ? "showFormatted" : "showPlain")}
          </Button>
        )}
        {fileId && <OriginalLink address={`${basePath}/conversations/${id}/files/${fileId}`} />}
        {formatted?.hasRemoteImages && <Badge icon={imageIcon}>{t("imagesBlocked")}</Badge>}
      </div>
    </MailCard>
  );
}

function OriginalLink({ address }: { address: string }) {
  return (
    <a
      className="ui-button"
      data-variant="ghost"
      data-size="small"
      href={address}
      download="original.eml"
      onClick={downloadWithToken}
    >
      {t("downloadOriginal")}
    </a>
  );
}

function headersOf({ details }: ReceivedMessage) {
  const list = (name: string) => details[name]?.split("\n").filter(Boolean);
  // Direction marks in a name could otherwise reverse the address after it.
  const name = details.fromName?.replace(/\p{Bidi_Control}/gu, "");
  const from = list("from")?.map((address) => (name ? `${name} <${address}>` : address));
  return { subject: details.subject, from, replyTo: list("replyTo"), to: list("to"), cc: list("cc") };
}

/** Reports whether the parent of the referenced element has been in view. */
function useSeen() {
  const ref = useRef<HTMLDivElement>(null);
  const [wasSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some((each) => each.isIntersecting) && setSeen(true),
    );
    if (ref.current?.parentElement) observer.observe(ref.current.parentElement);
    return () => observer.disconnect();
  }, []);
  return [ref, wasSeen] as const;
}
