import sharesIcon from "icons/people.svg";
import { api, errorMessage, useAction, useLoad } from "../api";
import type { ConversationShare } from "../api/generated";
import { formatDate } from "../text";
import { Banner, Button, Dialog, EmptyState, WhenLoaded } from "../ui";
import { t } from "./texts";

/** Lists the colleagues who may read a conversation through a mention or a link, and withdraws that right. */
export function SharesDialog({ id, onClose }: { id: string; onClose: () => void }) {
  const shares = useLoad((signal) => api.get("/conversations/{id}/shares", { path: { id }, signal }), [id]);
  return (
    <Dialog title={t("sharedWith")} description={t("sharesHint")} onClose={onClose} closeOnOutsideClick>
      <WhenLoaded result={shares}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState icon={sharesIcon} title={t("noShares")} description={t("noSharesHint")} />
          ) : (
            <ul className="record-shares" aria-label={t("sharedWith")}>
              {items.map((share) => (
                <ShareRow key={share.user.id} conversation={id} share={share} onWithdrawn={shares.reload} />
              ))}
            </ul>
          )
        }
      </WhenLoaded>
    </Dialog>
  );
}

interface ShareRowProps {
  conversation: string;
  share: ConversationShare;
  onWithdrawn: () => void;
}

function ShareRow({ conversation, share: { user, sharedBy, expiresAt }, onWithdrawn }: ShareRowProps) {
  const name = user.name ?? user.id;
  const withdraw = useAction(async () => {
    await api.delete("/conversations/{id}/shares/{userId}", { path: { id: conversation, userId: user.id } });
    onWithdrawn();
  });
  return (
    <li>
      <div>
        <strong>{name}</strong>
        <p className="muted">{t("sharedBy", { name: sharedBy.name ?? sharedBy.id, date: formatDate(expiresAt) })}</p>
        {withdraw.error !== undefined && <Banner tone="danger">{errorMessage(withdraw.error)}</Banner>}
      </div>
      <Button size="small" busy={withdraw.busy} aria-label={t("withdrawFrom", { name })} onClick={() => withdraw.run()}>
        {t("withdraw")}
      </Button>
    </li>
  );
}
