import { t } from "../texts";
import { type Adapter, loadScript, type Status } from "../vendor";

declare const Microsoft: {
  CIFramework: {
    addHandler(event: string, handler: (json: string) => Promise<void>): void;
    setMode(mode: number): Promise<unknown>;
    openForm(options: string, parameters?: string): Promise<unknown>;
    setPresence(text: string): Promise<boolean>;
  };
};

const docked = 1;
/** The texts of the presences that Dynamics ships. */
const texts: Record<Status, string> = { available: "Available", busy: "Busy", away: "Away", offline: "Offline" };
const statuses: Record<string, Status> = {
  AVAILABLE: "available",
  BUSY: "busy",
  BUSY_DO_NOT_DISTURB: "busy",
  OFFLINE: "offline",
};

/** Channel Integration Framework 2.0. The channel provider's `msdyn_enableoutbound` turns click to dial on. */
export const dynamics: Adapter = async ({ script, crm }, events) => {
  const ready = new Promise((resolve) => window.addEventListener("CIFInitDone", resolve, { once: true }));
  await loadScript(script, { crmurl: crm, cifid: "CIFMainLibrary" });
  await ready;
  const cif = Microsoft.CIFramework;
  cif.addHandler("onclicktoact", async (json) => {
    const click: { value: string; entityId?: string; entityLogicalName?: string } = JSON.parse(json);
    const id = click.entityId?.replace(/[{}]/g, "").toLowerCase();
    events.dial(click.value, id ? { id, type: click.entityLogicalName } : undefined);
  });
  cif.addHandler("onPresenceChange", async (json) => {
    const base: string | undefined = JSON.parse(json).presenceInfo?.basePresenceStatus;
    if (base) events.changeStatus(statuses[base] ?? "away");
  });
  return {
    showPanel: () => cif.setMode(docked),
    openRecord: ({ id, type }) => cif.openForm(JSON.stringify({ entityName: type ?? "contact", entityId: id })),
    openNewRecord: ({ phone, email }) =>
      cif.openForm(
        JSON.stringify({ entityName: "contact" }),
        JSON.stringify({ telephone1: phone ?? undefined, emailaddress1: email ?? undefined }),
      ),
    presence: {
      hasBusy: true,
      set: async (status) => {
        if (!(await cif.setPresence(texts[status]))) throw new Error(t("presenceRefused", { name: texts[status] }));
      },
    },
  };
};
