import { request } from "../../../../shared/api";
import { createWithId } from "../../../../shared/editing";
import { templates } from "../../../../shared/vendors";
import dynamics from "./logActions/dynamics.json";
import salesforce from "./logActions/salesforce.json";
import servicenow from "./logActions/servicenow.json";
import zendesk from "./logActions/zendesk.json";
import { t } from "./texts";
import { type Vendor, vendorNames } from "./vendorNames";

export interface SetupValues {
  crmUrl: string;
  panelUrl: string;
  tenant: string;
  username: string;
  secret: string;
  queues: string[];
}

const logActions: Record<Vendor, Record<string, object>> = { salesforce, dynamics, zendesk, servicenow };
/** Zendesk's template may write only tickets, and the connector also sets statuses. */
const scopes: Partial<Record<Vendor, string>> = { zendesk: "read write" };

/** Creates a connector with its embedded desktop, integration and data actions. After a failure it can run again. */
export class ConnectorSetup {
  private id: string | undefined;
  private readonly created = new Set<string>();

  constructor(private readonly vendor: Vendor) {}

  /** Returns the connector's ID. */
  async save({ crmUrl, panelUrl, tenant, username, secret, queues }: SetupValues): Promise<string> {
    const vendor = this.vendor;
    const template = templates.find(({ id }) => id === vendor);
    if (!template) throw new Error(`There is no template for ${vendor}.`);
    const name = t("documentName", { name: vendorNames[vendor] });
    const saveDesktop = (id: string) => this.put("embedded-desktops", id, { name, allowedParents: [crmUrl, panelUrl] });
    const id = await (this.id ? saveDesktop(this.id) : createWithId({ name }, saveDesktop));
    this.id = id;

    const baseUrl = crmUrl.replace(/\.lightning\.force\.com$/, ".my.salesforce.com");
    const fill = (text?: string) => text?.replace(template.integration.baseUrl, baseUrl).replace("YOUR-TENANT", tenant);
    const { tokenUrl } = template.integration;
    const scope = scopes[vendor] ?? template.integration.scope;
    const addresses = { baseUrl, tokenUrl: fill(tokenUrl), scope: fill(scope) };
    await this.put("integrations", id, { ...template.integration, ...addresses, name, username, secret });

    const search = (key: string) => template.actions.find((action) => action.id === `${vendor}-find-by-${key}`);
    const actions = { findByPhone: search("phone"), findByEmail: search("email"), ...logActions[vendor] };
    const references: Record<string, string> = {};
    for (const [field, action] of Object.entries(actions)) {
      const actionId = `${id}-${field.replace(/[A-Z]/g, "-$&").toLowerCase()}`;
      references[field] = await this.put("data-actions", actionId, { ...action, integration: id });
    }
    const connector = { name: vendorNames[vendor], vendor, crmUrl, panelUrl, desktop: id, queues, ...references };
    return this.put("crm-connectors", id, connector);
  }

  /** Replaces only the documents that it has created. */
  private async put(kind: string, id: string, document: object): Promise<string> {
    const createOnly = !this.created.has(`${kind}/${id}`);
    await request("PUT", `/${kind}/{id}`, { path: { id }, body: { ...document, id }, createOnly });
    this.created.add(`${kind}/${id}`);
    return id;
  }
}
