import exportIcon from "icons/download.svg";
import holdIcon from "icons/lock.svg";
import eraseIcon from "icons/trash3.svg";
import { useState } from "react";
import { api, useAction, useLoad } from "../../../shared/api";
import type { Customer } from "../../../shared/api/generated";
import { customerName } from "../../../shared/conversation";
import { Link, navigate } from "../../../shared/router";
import { formatDate } from "../../../shared/text";
import {
  Banner,
  Button,
  Checkbox,
  ConfirmDialog,
  Field,
  FormDialog,
  Input,
  rejectFields,
  Section,
  toast,
  toastError,
  WhenLoaded,
} from "../../../shared/ui";
import { useRights } from "./rights";
import { SharedHold } from "./SharedHold";
import { t } from "./texts";

async function download(id: string, withUnverified: boolean): Promise<void> {
  const data = await api.get("/customers/{id}/export", {
    path: { id },
    query: { unverified: withUnverified ? "true" : undefined },
  });
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([JSON.stringify(data, null, 2)], { type: "application/json" }));
  link.download = `customer-${id}.json`;
  link.click();
  URL.revokeObjectURL(link.href);
  if (!data.isWhole) toast(t("exportPartial"), "warning");
}

/** Export, legal hold and erasure. */
export function Privacy({ customer }: { customer: Customer }) {
  const { canExport } = useRights();
  const [dialog, setDialog] = useState<"hold" | "release" | "erase">();
  const close = () => setDialog(undefined);
  const path = { id: customer.id };
  const hold = useLoad((signal) => api.get("/customers/{id}/legal-hold", { path, signal }), [customer]);
  const [withUnverified, setWithUnverified] = useState(false);
  const exporting = useAction(() => download(customer.id, withUnverified).catch(toastError));
  const release = () => api.delete("/customers/{id}/legal-hold", { path }).then(hold.reload);
  const place = (reason: string) =>
    api.put("/customers/{id}/legal-hold", { path, body: { reason } }).finally(hold.reload);
  return (
    <Section title={t("privacy")} description={t("privacyHint")}>
      <WhenLoaded result={hold}>
        {({ active, reason, placedBy, placedAt, erasure, sharers }) => (
          <>
            {placedAt && (
              <Banner tone="warning" icon={holdIcon}>
                <strong>{t("held", { reason: reason ?? "" })}</strong>
                <p>{t("heldBy", { user: placedBy ?? "", date: formatDate(placedAt) })}</p>
              </Banner>
            )}
            {sharers?.map((sharer, index) => (
              <SharedHold key={sharer.customer ?? index} customer={customer} sharer={sharer} onChange={hold.reload} />
            ))}
            {erasure && (
              <Banner tone="warning">
                <Link to={`/customers/erasures/${erasure}`}>{t("beingErased")}</Link>
              </Banner>
            )}
            <div className="customers-wrap">
              {canExport && (
                <Button icon={exportIcon} busy={exporting.busy} onClick={() => exporting.run()}>
                  {t("export")}
                </Button>
              )}
              <Button
                icon={holdIcon}
                disabled={!placedAt && !!erasure}
                onClick={() => setDialog(placedAt ? "release" : "hold")}
              >
                {t(placedAt ? "release" : "hold")}
              </Button>
              <Button icon={eraseIcon} disabled={active || !!erasure} onClick={() => setDialog("erase")}>
                {t("erase")}
              </Button>
            </div>
            {canExport && (
              <Checkbox label={t("withUnverified")} checked={withUnverified} onChange={setWithUnverified} />
            )}
          </>
        )}
      </WhenLoaded>
      {dialog === "hold" && <HoldDialog onPlace={place} onClose={close} />}
      {dialog === "release" && (
        <ConfirmDialog
          title={t("releaseTitle")}
          description={t("releaseHint")}
          confirmLabel={t("release")}
          danger
          onConfirm={release}
          onClose={close}
        />
      )}
      {dialog === "erase" && <EraseDialog customer={customer} onClose={close} />}
    </Section>
  );
}

function HoldDialog({ onPlace, onClose }: { onPlace: (reason: string) => Promise<unknown>; onClose: () => void }) {
  const [reason, setReason] = useState("");
  const place = () => {
    rejectFields({ "/reason": !reason.trim() && t("reasonMissing") });
    return onPlace(reason.trim());
  };
  return (
    <FormDialog
      title={t("hold")}
      description={t("holdHint")}
      submitLabel={t("placeHold")}
      onSubmit={place}
      onClose={onClose}
    >
      {(errors) => (
        <Field label={t("reason")} hint={t("reasonHint")} error={errors["/reason"]}>
          <Input value={reason} maxLength={500} onChange={(event) => setReason(event.target.value)} />
        </Field>
      )}
    </FormDialog>
  );
}

function EraseDialog({ customer, onClose }: { customer: Customer; onClose: () => void }) {
  const [isSure, setSure] = useState(false);
  const erase = async () => {
    const erasure = await api.delete("/customers/{id}", { path: { id: customer.id } });
    navigate(`/customers/erasures/${erasure.id}`, { replace: true });
  };
  const open = customer.facts.pendingInteractions;
  return (
    <FormDialog
      title={t("eraseTitle", { name: customerName(customer) })}
      description={t("eraseHint")}
      submitLabel={t("eraseConfirm")}
      danger
      disabled={!isSure}
      onSubmit={erase}
      onClose={onClose}
    >
      {() => (
        <>
          {customer.merged && <Banner tone="warning">{t("eraseMerged", { count: customer.merged.length })}</Banner>}
          {open > 0 && <Banner>{t("waitsForConversations", { count: open })}</Banner>}
          <Checkbox label={t("eraseSure")} checked={isSure} onChange={setSure} />
        </>
      )}
    </FormDialog>
  );
}
