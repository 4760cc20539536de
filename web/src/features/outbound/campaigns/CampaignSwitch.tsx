import { useState } from "react";
import { api, errorMessage, hasStatus, ownDivisions, useAction, useSession } from "../../../shared/api";
import type { CampaignStatus } from "../../../shared/api/generated";
import { Banner, Button, Dialog, Switch, toastError } from "../../../shared/ui";
import { t } from "./texts";

/** Starts and pauses a campaign, and shows why a start was refused. */
export function CampaignSwitch({ status, onChange }: { status: CampaignStatus; onChange: () => void }) {
  const session = useSession();
  const [refusal, setRefusal] = useState<string>();
  // The server's response is shown until a newer status arrives.
  const [changed, setChanged] = useState<{ from: CampaignStatus; isOn: boolean }>();
  const { id, name, division, state } = status;
  const toggle = useAction(async (isOn: boolean) => {
    try {
      await api.post(`/campaigns/{id}/${isOn ? "start" : "stop"}`, { path: { id } });
      setChanged({ from: status, isOn });
      onChange();
    } catch (error) {
      if (isOn && hasStatus(error, 409)) setRefusal(errorMessage(error));
      else toastError(error);
    }
  });
  const mayRun =
    session.permissions.includes("campaigns.run") && ownDivisions(session)?.includes(division ?? "") !== false;
  const close = () => setRefusal(undefined);
  return (
    <div className="campaigns-switch">
      <Switch
        label={t("run", { name })}
        hideLabel
        checked={changed?.from === status ? changed.isOn : state === "running"}
        disabled={!mayRun}
        onChange={toggle.run}
      />
      {refusal && (
        <Dialog title={t("notStarted", { name })} onClose={close} footer={<Button onClick={close}>{t("ok")}</Button>}>
          <Banner tone="danger">{refusal}</Banner>
        </Dialog>
      )}
    </div>
  );
}
