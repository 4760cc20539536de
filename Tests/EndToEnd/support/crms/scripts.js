// The vendors' scripts as their references describe them, connected to page.html. The server appends a call of one.
const tell = (call, value) => parent.postMessage({ call, value }, "*");
const hear = (name, handler) =>
  addEventListener("message", ({ source, data }) => source === parent && data.event === name && handler(data.data));

function salesforce() {
  let isEnabled = false;
  const done = (callback) => callback({ success: true, returnValue: null, errors: null });
  window.sforce = {
    opencti: {
      SCREENPOP_TYPE: { SOBJECT: "sobject", NEW_RECORD_MODAL: "newRecord" },
      screenPop({ type, params, callback }) {
        const values = Object.values(params.defaultFieldValues ?? {}).filter(Boolean);
        tell("open", type === "sobject" ? params.recordId : `new ${params.entityName} ${values}`);
        done(callback);
      },
      setSoftphonePanelVisibility({ visible, callback }) {
        if (visible) tell("show");
        done(callback);
      },
      enableClickToDial({ callback }) {
        isEnabled = !location.search.includes("refusesOptions");
        if (isEnabled) done(callback);
        else callback({ success: false, returnValue: null, errors: [{ description: "Insufficient privileges" }] });
      },
      onClickToDial({ listener }) {
        hear("click", ({ number, contact }) => isEnabled && listener({ number, recordId: contact, objectType: "Contact" }));
      },
    },
  };
}

function dynamics() {
  const { cifid, crmurl } = document.currentScript.dataset;
  if (cifid !== "CIFMainLibrary" || crmurl !== location.ancestorOrigins[0]) return;
  const events = {
    onclicktoact: (handle) =>
      hear("click", ({ number: value, contact }) => {
        const entityId = `{${contact.toUpperCase()}}`;
        handle({ value, name: "mobilephone", format: "phone", entityLogicalName: "contact", entityId });
      }),
    onPresenceChange: (handle) =>
      hear("presence", (text) => handle({ presenceInfo: { basePresenceStatus: text.toUpperCase(), presenceText: text } })),
  };
  const framework = {
    addHandler: (name, handler) => events[name]((data) => handler(JSON.stringify(data))),
    // An agent may not write channel providers. The provider's own record turns the clicks on.
    setClickToAct: () => Promise.reject(new Error("The user is missing a privilege for msdyn_channelprovider")),
    setMode: async (mode) => mode === 1 && tell("show"),
    async openForm(options, parameters = "{}") {
      const { entityName, entityId } = JSON.parse(options);
      tell("open", entityId ?? `new ${entityName} ${Object.values(JSON.parse(parameters))}`);
    },
    async setPresence(text) {
      tell("setPresence", text);
      return true;
    },
  };
  setTimeout(() => {
    window.Microsoft = { CIFramework: framework };
    dispatchEvent(new CustomEvent("CIFInitDone"));
  });
}

function zendesk() {
  const query = new URLSearchParams(location.search);
  let failures = Number(query.get("failures"));
  // The server holds the status, which the page's own switcher sets.
  const crm = (path, options) => fetch(query.get("origin") + path, options);
  let switched;
  hear("presence", (text) => (switched = crm(`/switcher?status=${text}`)));
  const client = (guid) => ({
    context: async () => ({ location: guid }),
    instance: client,
    get: async (path) => ({ [path]: { currentUser: { id: 7 }, instances: { top_bar: { location: "top_bar" } } }[path] }),
    async invoke(action, first, second) {
      if (action === "resize" && query.has("refusesOptions")) throw new Error("Not allowed");
      if (action === "routeTo") tell("open", second === "new" ? `new ${first}` : first === "user" && second);
      if (action === "popover" || (action === "preloadPane" && guid === "top_bar")) tell("show");
    },
    on(event, handler) {
      if (event === "voice.dialout") hear("click", ({ number, contact }) => handler({ number, userId: +contact }));
      if (event === "pane.activated") hear("presence", handler);
    },
    // The signed-in user is an ordinary agent, who may only read.
    async request({ url, type = "GET" }) {
      if (failures-- > 0) throw { status: 503 };
      if (type !== "GET") throw { status: 403 };
      if (url !== "/api/v2/agent_availabilities/7") throw { status: 404 };
      await switched;
      const status = await (await crm("/switcher")).json();
      return { data: { attributes: { agent_status: { name: status === "Available" ? "online" : status.toLowerCase() } } } };
    },
  });
  window.ZAFClient = { init: () => query.has("origin") && query.has("app_guid") && client(query.get("app_guid")) };
}

function servicenow() {
  const events = {
    openframe_communication: (handler) =>
      hear("click", ({ number, contact }) => {
        const data = [{ entity: "customer_contact", query: `sys_id=${contact}` }];
        handler({ type: "OUTGOING_CALL", data: { metaData: { phoneNumber: number }, data } });
      }),
    openframe_awa_agent_presence: (handler) =>
      hear("presence", (name) => handler({ result: { presence: { name, available: name === "Available" } } })),
  };
  window.openFrameAPI = {
    init(_, succeed) {
      Object.assign(this, {
        subscribe: (event, handler) => events[event](handler),
        show: () => tell("show"),
        setPresenceIndicator: (state) => tell("indicate", state),
        openServiceNowForm({ entity, query }) {
          const values = new URLSearchParams(query);
          tell("open", values.get("sys_id") === "-1" ? `new ${entity} ${values.get("sysparm_query")}` : values.get("sys_id"));
        },
      });
      succeed({});
    },
  };
}
