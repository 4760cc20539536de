import { showFailure } from "../failures";
import { t } from "../texts";
import { type Adapter, type Crm, loadScript, type Status, type Tandem } from "../vendor";

interface Client {
  context(): Promise<{ location: string }>;
  get<Value>(path: string): Promise<Value>;
  invoke(action: string, ...values: unknown[]): Promise<unknown>;
  instance(guid: string): Client;
  request<Body>(options: { url: string; type?: string; contentType?: string; data?: string }): Promise<Body>;
  on<Data>(event: string, handler: (data: Data) => void): void;
}

declare const ZAFClient: { init(): Client | false };

const size = { width: "380px", height: "560px" };
/** Zendesk has no event for a change of status. */
const statusPollMs = 30_000;
/** The HTTP statuses that mean that the account or the agent has no unified statuses. */
const unavailableStatuses = [400, 403, 404];
/** The IDs of the default unified statuses. */
const statusIds: Record<Status, number> = { offline: 2, available: 3, away: 4, busy: 4 };

/** The Zendesk Apps Framework 2.0, in the top bar. */
export const zendesk: Adapter = async ({ script, crm, syncsPresence, serverSetsStatus }, tandem) => {
  // The SDK sends its messages to the origin in this parameter.
  if (new URLSearchParams(location.search).get("origin") !== crm) throw new Error(t("wrongSite", { address: crm }));
  await loadScript(script);
  const client = ZAFClient.init();
  if (!client) throw new Error(t("wrongSite", { address: crm }));
  if ((await client.context()).location === "background") return preloadTopBar(client);
  client.on("voice.dialout", ({ number, userId }: { number: string; userId?: number }) =>
    tandem.dial(number, userId ? { id: String(userId) } : undefined),
  );
  // The panel also works at Zendesk's own size.
  client.invoke("resize", size).catch(() => undefined);
  const presence =
    syncsPresence && (await followStatus(client, tandem, serverSetsStatus).catch(showFailure("noPresence")));
  return {
    showPanel: () => client.invoke("popover", "show"),
    openRecord: ({ id, type }) => client.invoke("routeTo", type ?? "user", id),
    openNewRecord: () => client.invoke("routeTo", "ticket", "new"),
    presence: presence || undefined,
  };
};

/** Zendesk otherwise loads a top bar app at its first click, and no call would ring before. */
async function preloadTopBar(client: Client): Promise<undefined> {
  const { instances } = await client.get<{ instances: Record<string, { location: string }> }>("instances");
  const preload = (guid: string, location: string) =>
    location === "top_bar" && client.instance(guid).invoke("preloadPane");
  client.on("instance.created", (created: { instanceGuid: string; location: string }) =>
    preload(created.instanceGuid, created.location),
  );
  for (const [guid, { location }] of Object.entries(instances)) await preload(guid, location);
  return undefined;
}

/** Returns undefined for an account without omnichannel routing, which has no unified statuses. */
async function followStatus(client: Client, tandem: Tandem, serverSetsStatus: boolean): Promise<Crm["presence"]> {
  const { currentUser } = await client.get<{ currentUser: { id: number } }>("currentUser");
  const read = () =>
    client
      .request<{ data: { attributes: { agent_status?: { name: string } } } }>({
        url: `/api/v2/agent_availabilities/${currentUser.id}`,
      })
      .then(({ data }) => data.attributes.agent_status?.name.toLowerCase());
  let last: string | undefined;
  try {
    last = await read();
    if (!last) return undefined;
  } catch (error) {
    // After a temporary failure, a later poll reads the first status.
    if (unavailableStatuses.includes((error as { status: number }).status)) return undefined;
  }
  const poll = async () => {
    const name = await read().catch(() => undefined);
    if (!name || name === last) return;
    const isFirst = !last;
    last = name;
    if (isFirst) return;
    tandem.changeStatus(name === "online" ? "available" : name === "offline" ? "offline" : "away");
  };
  setInterval(poll, statusPollMs);
  client.on("pane.activated", poll);
  const set = async (status: Status) => {
    // Zendesk lets only administrators set a status.
    if (serverSetsStatus) await tandem.setCrmStatus(status);
    else {
      const url = `/api/v2/agent_availabilities/agent_statuses/agents/${currentUser.id}`;
      const data = JSON.stringify({ id: statusIds[status] });
      await client.request({ url, type: "PUT", contentType: "application/json", data }).catch(() => {
        throw new Error(t("statusRefused"));
      });
    }
    await poll();
  };
  return { hasBusy: false, set };
}
