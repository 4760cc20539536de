import { Banner } from "../../../../shared/ui";
import { lacksReply } from "../model/unanswered";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t } from "../texts";

/** Warns that an end would leave the customer without a reply. One that is being sent counts. */
export function NoReplyWarning({ work }: { work: Work }) {
  const { outbox } = useDesktop();
  const isSending = outbox
    .of(work.id)
    .some(({ kind, state, options }) => kind === "reply" && state !== "refused" && options?.mail?.action !== "forward");
  return !isSending && lacksReply(work) ? <Banner tone="warning">{t("noReplyYet")}</Banner> : null;
}
