import editIcon from "icons/pencil.svg";
import separateIcon from "icons/scissors.svg";
import mergeIcon from "icons/union.svg";
import { useState } from "react";
import { api, useLoad } from "../../../shared/api";
import type { Customer, CustomerMatch } from "../../../shared/api/generated";
import { CustomerFinder, customerName } from "../../../shared/conversation";
import { Button, ConfirmDialog, Dialog, IconButton, Section, toast, WhenLoaded } from "../../../shared/ui";
import { useRights } from "./rights";
import { t } from "./texts";

interface MergedRecordsProps {
  customer: Customer;
  onEdit: (id: string) => void;
  onChange: () => void;
}

/** The other records of the same person, with merging and separating. */
export function MergedRecords({ customer, onEdit, onChange }: MergedRecordsProps) {
  const { canEdit } = useRights();
  const [step, setStep] = useState<"find" | { action: "merge" | "unmerge"; other: CustomerMatch }>();
  const close = () => setStep(undefined);
  const search = async (query: { q: string }, signal: AbortSignal) => {
    const result = await api.get("/customer-search", { query, signal });
    return { ...result, items: result.items.filter(({ id }) => id !== customer.id) };
  };
  if (!canEdit && !customer.merged) return null;
  return (
    <Section title={t("mergedRecords")} description={customer.merged ? undefined : t("mergeHint")}>
      {customer.merged?.map((id) => (
        <MergedRecord
          key={id}
          id={id}
          customer={customer}
          onEdit={onEdit}
          onSeparate={(other) => setStep({ action: "unmerge", other })}
        />
      ))}
      {canEdit && (
        <div>
          <Button icon={mergeIcon} onClick={() => setStep("find")}>
            {t("findDuplicate")}
          </Button>
        </div>
      )}
      {step === "find" && (
        <Dialog title={t("findDuplicate")} onClose={close}>
          <CustomerFinder
            initialText={customer.name?.slice(0, 200)}
            search={search}
            action={t("choose")}
            onPick={async (other) => setStep({ action: "merge", other })}
          />
        </Dialog>
      )}
      {typeof step === "object" && (
        <ConfirmDialog
          title={t(`${step.action}.title`, { other: customerName(step.other), name: customerName(customer) })}
          description={t(`${step.action}.hint`)}
          confirmLabel={t(`${step.action}.confirm`)}
          onConfirm={async () => {
            await api.post(`/customers/{id}/${step.action}`, {
              path: { id: customer.id },
              body: { customer: step.other.id },
            });
            toast(t(`${step.action}.done`));
            onChange();
          }}
          onClose={close}
        />
      )}
    </Section>
  );
}

type MergedRecordProps = Omit<MergedRecordsProps, "onChange"> & { id: string; onSeparate: (record: Customer) => void };

function MergedRecord({ id, customer, onEdit, onSeparate }: MergedRecordProps) {
  const { canEdit } = useRights();
  const loaded = useLoad((signal) => api.get("/customers/{id}", { path: { id }, signal }), [id, customer], {
    keepPrevious: true,
  });
  return (
    <WhenLoaded result={loaded}>
      {(record) => (
        <div className="customers-record row">
          <div>
            <p>{customerName(record)}</p>
            <p className="muted">{[...(record.emails ?? []), ...(record.phones ?? [])].join(" · ")}</p>
          </div>
          {canEdit && (
            <>
              <IconButton
                icon={editIcon}
                label={t("editRecord", { name: customerName(record) })}
                onClick={() => onEdit(id)}
              />
              <IconButton
                icon={separateIcon}
                label={t("separateRecord", { name: customerName(record) })}
                onClick={() => onSeparate(record)}
              />
            </>
          )}
        </div>
      )}
    </WhenLoaded>
  );
}
