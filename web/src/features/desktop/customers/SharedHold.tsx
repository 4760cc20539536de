import holdIcon from "icons/lock.svg";
import { useState } from "react";
import { api, useAction, useLoad } from "../../../shared/api";
import type { Customer, HoldSharer } from "../../../shared/api/generated";
import { customerName } from "../../../shared/conversation";
import { Link } from "../../../shared/router";
import { Banner, Button, ConfirmDialog, toastError } from "../../../shared/ui";
import { t } from "./texts";

interface SharedHoldProps {
  customer: Customer;
  sharer: HoldSharer;
  onChange: () => void;
}

/** Explains how a hold extends to or from a record with a common identifier, and lets an officer end that. */
export function SharedHold({ customer, sharer, onChange }: SharedHoldProps) {
  const { customer: other, identifier, hasHold, isDifferent, reason } = sharer;
  const [isAsking, setAsking] = useState(false);
  const record = useLoad(
    async (signal) => (other ? api.get("/customers/{id}", { path: { id: other }, signal }) : undefined),
    [other],
  );
  const name = record.data ? customerName(record.data) : (other ?? t("sharer.hidden"));
  const path = { id: customer.id, other: other ?? "" };
  const withdraw = useAction(() =>
    api.delete("/customers/{id}/different-from/{other}", { path }).then(onChange, toastError),
  );
  const isCovered = hasHold && !isDifferent;
  const explanation = isDifferent ? "sharer.different" : hasHold ? "sharer.holds" : "sharer.covered";
  return (
    <Banner tone={isCovered ? "warning" : undefined} icon={isCovered ? holdIcon : undefined}>
      <div className="customers-sharer">
        {isCovered && <strong>{reason ? t("held", { reason }) : t("hold")}</strong>}
        <p>{t(explanation, { name, identifier })}</p>
        {other && (
          <div className="customers-wrap">
            {isDifferent ? (
              <Button busy={withdraw.busy} onClick={() => withdraw.run()}>
                {t("sharer.withdraw")}
              </Button>
            ) : (
              <Button onClick={() => setAsking(true)}>{t("sharer.declare")}</Button>
            )}
            <Link to={`/customers/${other}`}>{t("sharer.open", { name })}</Link>
          </div>
        )}
      </div>
      {isAsking && (
        <ConfirmDialog
          title={t("sharer.declareTitle", { name: customerName(customer), other: name })}
          description={t("sharer.declareHint")}
          confirmLabel={t("sharer.declare")}
          danger
          onConfirm={() => api.put("/customers/{id}/different-from/{other}", { path }).then(onChange)}
          onClose={() => setAsking(false)}
        />
      )}
    </Banner>
  );
}
