import { useContext, useState } from "react";
import { api, usePolled } from "../../../../shared/api";
import type { CaseCallback, RoutingRequest } from "../../../../shared/api/generated";
import { formatDateTime } from "../../../../shared/text";
import { Badge, Button, ConfirmDialog, Dialog, Pager, usePaging, WhenLoaded } from "../../../../shared/ui";
import { FormContext } from "../kinds/formContext";
import { describeAttempt, shortType } from "../webhooks/delivery";
import { t } from "./texts";

const pageSize = 10;
const tones = { pending: "warning", delivered: "success", skipped: "neutral", failed: "danger" } as const;

/** The callbacks of one request, or of the whole case system. */
export function CallbackDialog({
  id,
  request,
  onClose,
}: {
  id: string;
  request?: RoutingRequest;
  onClose: () => void;
}) {
  const { readOnly } = useContext(FormContext);
  const paging = usePaging(id, pageSize);
  const [isCancelling, setCancelling] = useState(false);
  const externalId = request?.externalId;
  const query = { ...paging.query, subject: externalId && `request/${externalId}` };
  const page = usePolled(
    (signal) => api.get("/case-systems/{id}/callbacks", { path: { id }, query, signal }),
    [id, query],
  );
  if (externalId && isCancelling) {
    return (
      <ConfirmDialog
        title={t("cancelTitle", { id: externalId })}
        description={t("cancelDescription")}
        confirmLabel={t("cancelRequest")}
        danger
        onConfirm={() => api.post("/case-systems/{id}/requests/{externalId}/cancel", { path: { id, externalId } })}
        onClose={onClose}
      />
    );
  }
  const footer = request && !request.endedAt && !readOnly && (
    <Button onClick={() => setCancelling(true)}>{t("cancelRequest")}</Button>
  );
  return (
    <Dialog
      title={externalId ?? t("recentCallbacks")}
      description={request?.conversation ?? undefined}
      size="large"
      footer={footer}
      onClose={onClose}
    >
      <div className="admin-rows">
        <WhenLoaded result={page}>
          {({ items }) =>
            items.length > 0 ? (
              items.map((each) => <Callback key={each.id} callback={each} />)
            ) : (
              <p className="muted">{t("noCallbacks")}</p>
            )
          }
        </WhenLoaded>
        <Pager paging={paging} next={page.data?.nextCursor} />
      </div>
    </Dialog>
  );
}

function Callback({ callback }: { callback: CaseCallback }) {
  const { state, subject, queuedAt, attempts, lastAttempt } = callback;
  const result = lastAttempt && t("attempts", { number: attempts, result: describeAttempt(lastAttempt) });
  return (
    <details className="admin-callback admin-card">
      <summary>
        {shortType(callback)} <Badge tone={tones[state]}>{t(state)}</Badge>
        <small className="muted">{[subject, formatDateTime(queuedAt), result].filter(Boolean).join(" · ")}</small>
      </summary>
      <pre className="admin-test-response">{JSON.stringify(JSON.parse(callback.body), null, 2)}</pre>
    </details>
  );
}
