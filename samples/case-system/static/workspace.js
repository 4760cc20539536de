// The agent's page. It calls only Casebook's server, which holds the credentials for Tandem.

const heartbeatInterval = 10_000;
const kinds = { case: "Case", chat: "Chat", voice: "Call" };
const controls = { accepted: ["hold", "park"], held: ["resume"], parked: ["resume"] };
const byId = (id) => document.getElementById(id);
const capitalized = (word) => word[0].toUpperCase() + word.slice(1);
const selectedId = () => location.hash.slice(1);

let state;
let user;
let isSettingPresence = false;

/** Strings among the children become text, never markup. */
function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children.filter(Boolean));
  return node;
}

/** Replaces only the children that have changed, so that an update keeps the focus and open menus. */
function show(id, nodes, emptyText) {
  const parent = byId(id);
  const wanted = nodes.length > 0 ? nodes : [element("p", { className: "empty" }, emptyText)];
  wanted.forEach((node, index) => {
    const old = parent.children[index];
    if (!old) parent.append(node);
    else if (!old.isEqualNode(node)) old.replaceWith(node);
  });
  while (parent.children.length > wanted.length) parent.lastElementChild.remove();
}

async function post(path, body) {
  const response = await fetch(path, { method: "POST", body: JSON.stringify(body) });
  const result = await response.json();
  if (!response.ok) throw new Error(result.detail);
  return result;
}

/** Returns whether the call succeeded, and shows its error otherwise. */
async function attempt(path, body, errorId = "error") {
  byId(errorId).textContent = "";
  try {
    await post(path, body);
    return true;
  } catch (error) {
    byId(errorId).textContent = error.message;
    return false;
  }
}

function actionButton({ id, routing }, action, { label = capitalized(action), className = "", ...fields } = {}) {
  const body = action === "cancel" ? {} : { agent: user, assignment: routing.assignment, ...fields };
  const onclick = () => {
    location.hash = id;
    attempt(`/cases/${id}/${action}`, body);
  };
  // The value makes `show` replace a button that is bound to another assignment.
  return element("button", { type: "button", value: routing.assignment ?? id, className, onclick }, label);
}

const agentName = (routing) => state.users[routing.agent]?.name ?? routing.tandemAgent;
const queueName = (routing) => routing.queue ?? routing.tandemQueue;
const badge = (routing) => element("span", { className: `badge ${routing.state}` }, capitalized(routing.state));
const caption = (item) =>
  element("small", {}, `${kinds[item.kind]} ${item.id} · ${queueName(item.routing) ?? item.queue}`);
const clockTime = (time) => new Date(time).toLocaleTimeString();

function offer(item) {
  return element(
    "article",
    { ariaLabel: item.subject },
    caption(item),
    element("strong", {}, item.subject),
    item.routing.alertUntil && element("small", {}, `Rings until ${clockTime(item.routing.alertUntil)}`),
    element(
      "div",
      { className: "actions" },
      actionButton(item, "accept", { className: "primary" }),
      actionButton(item, "reject"),
    ),
  );
}

function row(item) {
  const link = { href: `#${item.id}`, ariaCurrent: String(item.id === selectedId()) };
  return element("a", link, element("strong", {}, item.subject), caption(item), badge(item.routing));
}

function actions(item) {
  const { routing } = item;
  if (routing.endedAt || routing.state === "unsent") return [];
  if (routing.agent !== user || !controls[routing.state]) return [actionButton(item, "cancel")];
  const queues = state.queues.filter((queue) => queue !== routing.queue).map((queue) => ({ label: queue, queue }));
  const colleagues = Object.keys(state.users)
    .filter((id) => id !== user && state.presence[id]?.status === "onQueue")
    .map((toAgent) => ({ label: state.users[toAgent].name, toAgent }));
  return [
    actionButton(item, "close", { label: item.kind === "case" ? "Close" : "Disconnect", className: "primary" }),
    ...controls[routing.state].map((action) => actionButton(item, action)),
    ...[...queues, ...colleagues].map((to) =>
      actionButton(item, "transfer", { ...to, label: `Transfer to ${to.label}` }),
    ),
  ];
}

function details(item) {
  const { routing } = item;
  const facts = {
    State: badge(routing),
    Agent: agentName(routing) ?? "Unassigned",
    Queue: queueName(routing) ?? item.queue,
    Contact: item.contact || "Unknown",
    Priority: String(routing.priority ?? item.priority),
    Skills: routing.skills?.join(", ") || "None",
  };
  const fact = ([name, value]) => element("div", {}, element("dt", {}, name), element("dd", {}, value));
  const step = (entry) =>
    element(
      "li",
      {},
      badge(entry),
      agentName(entry) ?? queueName(entry),
      element("small", {}, clockTime(entry.time * 1000)),
    );
  return [
    element("div", {}, caption(item), element("h2", {}, item.subject)),
    element("div", { className: "actions" }, ...actions(item)),
    element("dl", {}, ...Object.entries(facts).map(fact)),
    element("section", {}, element("h3", {}, "Description"), element("p", {}, item.description || "None")),
    element("section", {}, element("h3", {}, "Routing history"), element("ol", {}, ...item.history.map(step))),
  ];
}

function render() {
  const own = state.cases.filter(({ routing }) => routing.agent === user && !routing.endedAt);
  const { presence = "Offline", status, paused } = state.presence[user] ?? {};
  const hint = status === "onQueue" ? "Waiting for work." : "Set your presence to Available to get work.";
  show("inbox", own.filter(({ routing }) => routing.state === "alerting").map(offer), hint);
  show("mine", own.filter(({ routing }) => routing.state !== "alerting").map(row), "Accepted work appears here.");
  show("others", state.cases.filter((item) => !own.includes(item)).map(row), "No other cases.");
  const selected = state.cases.find(({ id }) => id === selectedId());
  show("case", selected ? details(selected) : [], "Select a case, or create one with New case.");
  const option = (name) => element("option", { disabled: !state.presences.includes(name) }, name);
  show("presence", [...new Set([...state.presences, presence])].map(option));
  if (!isSettingPresence) byId("presence").value = presence;
  byId("presence").parentElement.dataset.status = status;
  byId("notice").textContent = paused ? "Tandem could not deliver an assignment. Routing resumes shortly." : "";
}

/** Opens the selected case in the embedded desktop, if it is among the agent's work there. */
function showInDesktop() {
  const conversation = state.cases.find(({ id }) => id === selectedId())?.routing.conversation;
  const command = { tandem: 1, type: "command", name: "show", data: { conversation } };
  if (conversation) byId("desktop").contentWindow.postMessage(command, new URL(state.desktop).origin);
}

function start() {
  const users = Object.keys(state.users);
  user = users.find((id) => id === new URLSearchParams(location.search).get("user")) ?? users[0];
  byId("user").append(...users.map((id) => new Option(state.users[id].name, id, false, id === user)));
  byId("queues").append(...state.queues.map((queue) => new Option(queue)));
  byId("desktop").src = state.desktop;
  addEventListener("hashchange", render);
  addEventListener("hashchange", showInDesktop);
  addEventListener("message", ({ origin, data: message }) => {
    if (origin !== new URL(state.desktop).origin || message.tandem !== 1 || message.name !== "accepted") return;
    const accepted = state.cases.find(({ routing }) => routing.conversation === message.data.conversation);
    if (!accepted) return;
    location.hash = accepted.id;
    showInDesktop();
  });
}

byId("user").onchange = ({ target }) => location.assign(`/?${new URLSearchParams({ user: target.value })}`);
byId("presence").onchange = async ({ target }) => {
  isSettingPresence = true;
  await attempt("/presence", { agent: user, presence: target.value });
  isSettingPresence = false;
  render();
};
byId("new").onclick = () => {
  byId("form").reset();
  byId("form").elements.id.value = `CS-${Date.now().toString(36).toUpperCase()}`;
  byId("form-error").textContent = "";
  byId("dialog").showModal();
};
byId("discard").onclick = () => byId("dialog").close();
byId("form").onsubmit = async (event) => {
  event.preventDefault();
  const item = Object.fromEntries(new FormData(event.target));
  if (!(await attempt("/cases", item, "form-error"))) return;
  location.hash = item.id;
  byId("dialog").close();
};

// The long poll also paces the heartbeat, because browsers slow the timers of a hidden tab.
for (let lastHeartbeat = 0, after = ""; ; ) {
  try {
    state = await post("/state", { after });
    after = state.revision;
    if (!user) start();
    render();
    if (Date.now() - lastHeartbeat < heartbeatInterval) continue;
    await post("/heartbeat", { agent: user });
    lastHeartbeat = Date.now();
  } catch (error) {
    byId("notice").textContent = `Reconnecting: ${error.message}`;
    after = "";
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
}
