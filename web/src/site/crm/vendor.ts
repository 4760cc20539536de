import { t } from "./texts";

/** The settings that the server writes into the panel's page. */
export interface Settings {
  connector: string;
  vendor: "salesforce" | "dynamics" | "zendesk" | "servicenow";
  /** The CRM's origin. */
  crm: string;
  script: string;
  /** The desktop's origin. */
  tandem: string;
  desktop: string;
  queues: string[];
  syncsPresence: boolean;
  /** Whether the connector has data actions that set the agent's status. */
  serverSetsStatus: boolean;
}

export interface CrmRecord {
  id: string;
  /** The name of its table. The default is the CRM's table of contacts. */
  type?: string | null;
}

export interface Addresses {
  phone?: string | null;
  email?: string | null;
}

/** The presences that CRMs have in common. `available` is on queue. */
export type Status = "available" | "busy" | "away" | "offline";

/** The things that an agent does in the CRM. */
interface CrmEvents {
  dial(number: string, record?: CrmRecord): void;
  changeStatus(status: Status): void;
}

/** Tandem's side, for an adapter. */
export interface Tandem extends CrmEvents {
  /** Has the server set the agent's status in the CRM, as the integration's user. */
  setCrmStatus(status: Status): Promise<unknown>;
}

/** The page of one vendor's CRM, around the panel. */
export interface Crm {
  showPanel(): Promise<unknown>;
  openRecord(record: CrmRecord): Promise<unknown>;
  openNewRecord(addresses: Addresses): Promise<unknown>;
  /** Absent if the vendor's interface has no presence. */
  presence?: {
    hasBusy: boolean;
    /** `set` changes only an indicator, so the CRM reports no change in return. */
    isOnlyShown?: boolean;
    set(status: Status): Promise<unknown>;
  };
}

/**
 * Loads the vendor's script and connects to its page. Returns undefined in a frame that must show no desktop.
 * It fails only if no record could open: a step that one feature needs shows its own failure.
 */
export type Adapter = (settings: Settings, tandem: Tandem) => Promise<Crm | undefined>;

export function loadScript(src: string, data: Record<string, string> = {}): Promise<unknown> {
  return new Promise((onload, reject) => {
    const onerror = () => reject(new Error(t("notLoaded", { address: src })));
    const script = Object.assign(document.createElement("script"), { src, onload, onerror });
    Object.assign(script.dataset, data);
    document.head.append(script);
  });
}
