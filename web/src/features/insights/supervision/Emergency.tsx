import { useState } from "react";
import { api, type Loaded, largestPage, readPages, usePolled } from "../../../shared/api";
import type { ServiceLine } from "../../../shared/api/generated";
import { formatList } from "../../../shared/text";
import { Banner, Button, ConfirmDialog, Dialog, toastError, WhenLoaded } from "../../../shared/ui";
import { t } from "./texts";

type Lines = Loaded<{ items: ServiceLine[] }>;

export function useServiceLines(): Lines {
  return usePolled(
    (signal) => readPages((cursor) => api.get("/service-lines", { query: { cursor, limit: largestPage }, signal })),
    [],
    10_000,
  );
}

export function EmergencyBanner({ lines, onManage }: { lines: Lines; onManage?: () => void }) {
  const names = lines.data?.items.filter(({ emergency }) => emergency?.active).map(({ name }) => name) ?? [];
  if (names.length === 0) return null;
  return (
    <Banner
      tone="danger"
      flush
      action={
        onManage && (
          <Button size="small" onClick={onManage}>
            {t("manage")}
          </Button>
        )
      }
    >
      {t("emergencyOn", { lines: formatList(names) })}
    </Banner>
  );
}

export function EmergencyDialog({ lines, onClose }: { lines: Lines; onClose: () => void }) {
  const [declaring, setDeclaring] = useState<ServiceLine>();
  const set = ({ id }: ServiceLine, active: boolean) =>
    api.put("/service-lines/{id}/emergency", { path: { id }, body: { active } }).then(lines.reload);
  const row = (line: ServiceLine) => (
    <li key={line.id} className="live-line row">
      <div>
        <strong>{line.name}</strong>
        <p className="muted">{describeAction(line)}</p>
      </div>
      {line.emergency?.active ? (
        <Button variant="primary" onClick={() => set(line, false).catch(toastError)}>
          {t("endEmergency")}
        </Button>
      ) : (
        <Button disabled={!line.emergency} onClick={() => setDeclaring(line)}>
          {t("declare")}
        </Button>
      )}
    </li>
  );
  return (
    <>
      <Dialog
        title={t("emergency")}
        description={t("emergencyHint")}
        size="large"
        onClose={onClose}
        closeOnOutsideClick
      >
        <WhenLoaded result={lines}>
          {({ items }) => (items.length > 0 ? <ul>{items.map(row)}</ul> : <p>{t("noLines")}</p>)}
        </WhenLoaded>
      </Dialog>
      {declaring && (
        <ConfirmDialog
          title={t("declareQuestion", { line: declaring.name })}
          description={describeAction(declaring)}
          confirmLabel={t("declare")}
          danger
          onConfirm={() => set(declaring, true)}
          onClose={() => setDeclaring(undefined)}
        />
      )}
    </>
  );
}

function describeAction({ emergency }: ServiceLine): string {
  if (!emergency) return t("noEmergencyAction");
  const { kind, number, queue, text } = emergency.action;
  const effect = kind === "transfer" ? t("action.transfer", { target: number ?? queue ?? "" }) : t(`action.${kind}`);
  return text ? `${effect} “${text}”` : effect;
}
