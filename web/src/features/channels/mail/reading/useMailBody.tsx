import { useEffect, useRef, useState } from "react";
import { errorMessage, useLoad } from "../../../../shared/api";
import type { MailBody } from "../../../../shared/api/generated";
import { Banner, Button } from "../../../../shared/ui";
import { t } from "../texts";

/** Loads a mail's body once the element with `ref` has been in view. `failure` is a banner, or false. */
export function useMailBody(key: unknown, load: ((signal: AbortSignal) => Promise<MailBody>) | undefined) {
  const ref = useRef<HTMLDivElement>(null);
  const [wasSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some((each) => each.isIntersecting) && setSeen(true),
    );
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  const needed = wasSeen ? load : undefined;
  const { data: body, error, reload } = useLoad(async (signal) => needed?.(signal), [key, !!needed]);
  const retry = (
    <Button size="small" onClick={reload}>
      {t("tryAgain")}
    </Button>
  );
  const failure = error !== undefined && (
    <Banner tone="warning" action={retry}>
      {t("bodyFailed", { reason: errorMessage(error) })}
    </Banner>
  );
  return { ref, body, failure };
}
