"""A ServiceNow instance with Advanced Work Assignment, which runs the scripts of an update set in Node.js."""

import base64
import json
import re
import subprocess
import time
import uuid
from xml.etree import ElementTree

import httpx

from support.api import Json
from support.crms.servers import HERE, ServiceNow, is_in_manual
from support.json_server import Reply, Request

INTEGRATION_USER = "tandem.integration"
BASIC_ROLE, AWA_ROLE = "snc_basic_auth_api_access", "awa_integration_user"


def read_update_set(text: str) -> list[tuple[str, dict[str, str]]]:
    """Returns the table and fields of each record."""
    unload = ElementTree.fromstring(text)
    records = []
    for update in unload.iter("sys_update_xml"):
        assert update.findtext("remote_update_set") == unload.findtext("sys_remote_update_set/sys_id")
        [record] = ElementTree.fromstring(update.findtext("payload", ""))
        assert update.findtext("name") == f"{record.tag}_{record.findtext('sys_id')}"
        records.append((record.tag, {field.tag: field.text or "" for field in record}))
    return records


class NowPlatform(ServiceNow):
    """`errors` is the system log. Scripts can reach this instance, and `tandem` while it `is_reachable`."""

    def __init__(self, tandem: str) -> None:
        super().__init__()
        self.tandem, self.is_reachable = tandem, True
        self.tables: dict[str, dict[str, Json]] = {}
        self.properties = {"glide.servlet.uri": f"{self.url}/"}
        self.errors: list[str] = []
        # Of the integration's user. The restriction of Basic authentication is enforced.
        self.roles = set(filter(is_in_manual, [BASIC_ROLE, AWA_ROLE]))
        self.states = {name: self.write("awa_presence_state", name=name) for name in ("Available", "Away", "Offline")}

    def commit(self, update_set: str, **properties: str) -> None:
        for table, fields in read_update_set(update_set):
            self.write(table, fields.pop("sys_id"), **fields)
        declared = {row["name"]: row.get("value", "") for row in self.query("sys_properties")}
        entered = {f"tandem.{name}": value for name, value in properties.items()}
        assert entered.keys() <= declared.keys()
        self.properties |= declared | entered | {"tandem.user": INTEGRATION_USER, "tandem.password": self.secret}

    def query(self, table: str, conditions: Json = ()) -> list[Json]:
        def holds(row: Json, field: str, operator: str, value: Json) -> bool:
            return bool(row.get(field) == value if operator == "=" else row[field] >= value)

        rows = list(self.tables.get(table, {}).values())
        return [row for row in rows if all(holds(row, *each) for each in conditions)]

    def write(self, table: str, id: str | None = None, by: str = "system", /, **fields: Json) -> str:
        """Inserts or updates a record as the user `by`, and runs the table's business rules."""
        id = id or uuid.uuid4().hex
        previous = self.tables.setdefault(table, {}).get(id)
        stamp = {"sys_updated_by": by, "sys_updated_on": time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime())}
        current = self.tables[table][id] = (previous or {"sys_id": id}) | fields | stamp
        for rule in self.query("sys_script", [("collection", "=", table)]):
            self.run(rule["script"], by, table=table, current=current, previous=previous)
        return id

    def run_jobs(self) -> None:
        for job in self.query("sysauto_script"):
            self.run(job["script"], "system")

    def run(self, script: str, user: str, **job: Json) -> int:
        """Returns the status that the script has given its response."""
        statuses: list[int] = []
        calls: Json = {
            "query": self.query,
            "update": lambda table, id, fields: self.write(table, id, user, **fields),
            "property": self.properties.get,
            "setProperty": self.properties.__setitem__,
            "error": self.errors.append,
            "status": statuses.append,
            "http": self._send,
        }
        scripts = [row["script"] for row in self.query("sys_script_include")] + [script]
        command = ["node", str(HERE / "platform.js")]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as node:
            assert node.stdin and node.stdout
            print(json.dumps({"scripts": scripts, "user": user, **job}), file=node.stdin, flush=True)
            for line in node.stdout:
                name, *values = json.loads(line)
                print(json.dumps(calls[name](*values)), file=node.stdin, flush=True)
        assert node.returncode == 0, script
        return statuses[-1] if statuses else 200

    def _send(self, method: str, url: str, headers: Json, body: str) -> tuple[int, str]:
        assert url.startswith((f"{self.url}/", f"{self.tandem}/")), url
        if url.startswith(self.tandem) and not self.is_reachable:
            return 0, ""
        response = httpx.request(method, url, headers=headers, content=body, trust_env=False, timeout=60)
        return response.status_code, response.text

    def respond(self, request: Request) -> Reply:
        for operation in self.query("sys_ws_operation", [("operation_uri", "=", request.path)]):
            assert request.headers["content-type"].startswith(operation["consumes"])
            return Reply(
                b"", self.run(operation["operation_script"], "guest", body=request.body, headers=request.headers)
            )
        if not request.path.startswith("/api/now/awa/"):
            return super().respond(request)
        credentials = base64.b64encode(f"{INTEGRATION_USER}:{self.secret}".encode()).decode()
        if request.headers.get("authorization") != f"Basic {credentials}" or BASIC_ROLE not in self.roles:
            return Reply(self.error("User Not Authenticated"), 401)
        if AWA_ROLE not in self.roles:
            return Reply(self.error("User Not Authorized"), 403)
        return self._assignment_api(f"{request.method} {request.path.removeprefix('/api/now/awa')}", request.json)

    def _assignment_api(self, route: str, body: Json) -> Reply:
        if match := re.fullmatch(r"PUT /agents/(\w+)", route):
            self.set_presence(match[1], body["presence"]["sys_id"], INTEGRATION_USER)
        elif match := re.fullmatch(r"POST /workitems/(\w+)/assignments", route):
            item, agent = self.tables["awa_work_item"][match[1]], body["agent_sys_id"]
            if item["state"] != "queued" or self.presence(agent) != "Available":
                return Reply({"result": {"success": False, "message": "Work item cannot be assigned"}}, 409)
            state = "accepted" if body["enable_auto_assign"] else "pending_accept"
            self.write("awa_work_item", match[1], INTEGRATION_USER, state=state, assigned_to=agent)
        elif route == "POST /inbox/actions/accept":
            self.write("awa_work_item", body["work_item_id"], INTEGRATION_USER, state="accepted")
        else:
            return Reply(self.error("Requested URI does not represent any resource"), 400)
        return Reply({"result": {"success": True}})

    def set_presence(self, agent: str, state: str, by: str) -> None:
        self.write("awa_agent_presence", agent, by, agent=agent, current_presence_state=state)

    def presence(self, agent: str) -> str | None:
        state = self.tables.get("awa_agent_presence", {}).get(agent, {}).get("current_presence_state")
        return next((name for name, id in self.states.items() if id == state), None)
