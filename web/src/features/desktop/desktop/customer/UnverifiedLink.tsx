import { api, useAction } from "../../../../shared/api";
import { Button, toast, toastError } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { useDesktop } from "../state/context";
import { t } from "../texts";

interface UnverifiedLinkProps {
  data: ConversationData;
  customer: string;
  /** Absent if the agent can no longer change the link. */
  onLink: (() => void) | undefined;
}

/** Warns that the person has only claimed to be the customer, and lets the agent confirm, undo or replace the link. */
export function UnverifiedLink({ data, customer, onLink }: UnverifiedLinkProps) {
  const desktop = useDesktop();
  const path = { id: data.id };
  const finish = async (request: Promise<unknown>, success: string) => {
    await request.then(() => toast(success), toastError);
    await desktop.reloadAfterChange(data.id);
  };
  const body = { customer, unverified: false };
  const confirming = useAction(() =>
    finish(api.put("/conversations/{id}/customer", { path, body }), t("identityConfirmed")),
  );
  const unlinking = useAction(() => finish(api.delete("/conversations/{id}/customer", { path }), t("unlinked")));
  return (
    <>
      <p className="details-warning">{t("unverifiedHint")}</p>
      {onLink && (
        <div className="details-badges">
          {data.customer && (
            <Button size="small" busy={confirming.busy} onClick={() => confirming.run()}>
              {t("confirmIdentity")}
            </Button>
          )}
          <Button size="small" busy={unlinking.busy} onClick={() => unlinking.run()}>
            {t("unlink")}
          </Button>
          <Button size="small" onClick={onLink}>
            {t("linkOtherCustomer")}
          </Button>
        </div>
      )}
    </>
  );
}
