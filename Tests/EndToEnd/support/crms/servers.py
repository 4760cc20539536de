"""The vendors' APIs for the log, and the page and script of each CRM."""

import re
import uuid
from dataclasses import dataclass, field
from pathlib import Path

from support import crm_vendors
from support.api import Json
from support.crm_vendors import Vendor, parse
from support.json_server import Reply, Request
from support.processes import ROOT

HERE = Path(__file__).parent


def is_in_manual(name: str) -> bool:
    """A stand-in has only the roles and properties that the manual tells its administrator to set."""
    return f"`{name}`" in (ROOT / "docs/administrator/crm-connectors.md").read_text()


@dataclass
class Entry:
    key: str
    contact: str | None
    subject: str = ""
    # Only a CRM whose text is a journal has more than one.
    texts: list[str] = field(default_factory=list)
    is_complete: bool = True
    tags: list[str] = field(default_factory=list)


class App(Vendor):
    """`fault` is None, "down", or for writes "refusing", "losesReply" or "losesRequest"."""

    name: str
    script_path: str
    log_path: str

    def __init__(self) -> None:
        super().__init__()
        self.origin = f"http://localhost:{self.port}"
        self.panel = ""
        self.fault: str | None = None
        self.entries: dict[str, Entry] = {}

    def contact_id(self, number: int) -> str:
        raise NotImplementedError

    def log(self, request: Request, id: str | None) -> Reply:
        raise NotImplementedError

    def respond(self, request: Request) -> Reply:
        if request.path == "/":
            page = (HERE / "page.html").read_text().replace("PANEL_ADDRESS", self.panel)
            return Reply(page.encode(), headers={"Content-Type": "text/html"})
        if request.path == self.script_path:
            script = f"(() => {{{(HERE / 'scripts.js').read_text()}\n{self.name}();}})()"
            return Reply(script.encode(), headers={"Content-Type": "text/javascript"})
        if self.fault == "down":
            return Reply(self.error("Maintenance"), 503)
        match = re.fullmatch(self.log_path, request.path)
        is_log = match and "Contact" not in request.query.get("q", "")
        if not is_log or request.headers.get("authorization") != f"Bearer {self.token}":
            return super().respond(request)
        fault = self.fault if request.method != "GET" else None
        if fault == "refusing":
            return Reply(self.error("A validation rule failed"), 400)
        if fault == "losesRequest":
            raise ConnectionError
        try:
            reply = self.log(request, match["id"])
        except (KeyError, ValueError) as error:
            return Reply(self.error(repr(error)), 400)
        if fault == "losesReply":
            raise ConnectionError
        return reply

    def with_key(self, key: str) -> list[tuple[str, Entry]]:
        return [(id, entry) for id, entry in self.entries.items() if entry.key == key]


class Salesforce(App, crm_vendors.Salesforce):
    name = "salesforce"
    script_path = "/support/api/62.0/lightning/opencti_min.js"
    log_path = r"/services/data/v62\.0/(query|sobjects/Task(/(?P<id>\w+))?)"

    def contact_id(self, number: int) -> str:
        return f"003{number:015}"

    def log(self, request: Request, id: str | None) -> Reply:
        if request.method == "GET":
            query = r"SELECT Id FROM Task WHERE CallObject = '([-\w]+)' AND ActivityDate = \d{4}-\d\d-\d\d LIMIT 1"
            return Reply({"records": [{"Id": id} for id, _ in self.with_key(parse(query, request.query["q"])[1])]})
        task = request.json
        if id is None:
            id = f"00T{len(self.entries):015}"
            parse("Inbound|Outbound", task["CallType"])
            self.entries[id] = Entry(task["CallObject"], task["WhoId"], is_complete=task["Status"] == "Completed")
        self.entries[id].subject, self.entries[id].texts = task["Subject"], [task["Description"]]
        return Reply({"id": id, "success": True}, 201) if request.method == "POST" else Reply(b"", 204)


class Dynamics(App, crm_vendors.Dynamics):
    name = "dynamics"
    script_path = "/webresources/Widget/msdyn_ciLibrary.js"
    log_path = r"/api/data/v9\.2/(phonecall|task)s(\((?P<id>[-\w]+)\))?"

    def contact_id(self, number: int) -> str:
        return str(uuid.UUID(int=number + 1))

    def log(self, request: Request, id: str | None) -> Reply:
        if request.method == "GET":
            key = parse(r"activityid eq ([-0-9a-f]{36})", request.query["$filter"])[1]
            return Reply({"value": [{"activityid": id} for id, _ in self.with_key(key)]})
        fields, table = request.json, parse(self.log_path, request.path)[1]
        if id is None:
            if fields["activityid"] in self.entries:
                return Reply(self.error("A record with matching key values already exists"), 412)
            if "statecode" in fields or (table == "task" and "directioncode" in fields):
                raise ValueError(fields)
            regarding = fields[f"regardingobjectid_contact_{table}@odata.bind"]
            contact = regarding and parse(r"/contacts\((.+)\)", regarding)[1]
            self.entries[fields["activityid"]] = Entry(fields["activityid"], contact, is_complete=False)
        else:
            entry = self.entries[id]
            parse("5" if table == "task" else "2|4", str(fields["statuscode"]))
            entry.subject, entry.is_complete = fields["subject"], fields["statecode"] == 1
            entry.texts = [parse("(?s).{1,2000}", fields["description"])[0]]
        return Reply(b"", 204)


class Zendesk(App, crm_vendors.Zendesk):
    name = "zendesk"
    script_path = "/zaf_sdk.min.js"
    log_path = r"/api/v2/tickets(/(?P<id>\d+))?\.json"

    def __init__(self) -> None:
        super().__init__()
        # Those of the signed-in agent, whose ID is 7. `statuses_set` has the changes through the API.
        self.status = "Offline"
        self.statuses_set: list[str] = []

    def respond(self, request: Request) -> Reply:
        if request.path == "/switcher":
            self.status = request.query.get("status", self.status)
            return Reply(self.status, headers={"Access-Control-Allow-Origin": "*"})
        return super().respond(request)

    def create(self, request: Request) -> Reply:
        if not request.path.startswith("/api/v2/agent_availabilities/"):
            return super().create(request)
        if "write" not in self.scope.split():
            return Reply({"error": "Forbidden", "description": "You are missing the required scopes: write"}, 403)
        parse("PUT /api/v2/agent_availabilities/agent_statuses/agents/7", f"{request.method} {request.path}")
        self.status = {2: "Offline", 3: "Available", 4: "Away"}[request.json["id"]]
        self.statuses_set.append(self.status)
        return Reply({"data": {"id": "7"}})

    def contact_id(self, number: int) -> str:
        return str(35_436_000_000_000 + number)

    def log(self, request: Request, id: str | None) -> Reply:
        if request.method == "GET":
            found = self.with_key(request.query["external_id"])
            return Reply({"tickets": [{"id": int(id), "tags": entry.tags} for id, entry in found]})
        ticket = request.json["ticket"]
        parse("False", str(ticket["comment"]["public"]))
        if id is None:
            id, contact = str(len(self.entries) + 1), ticket["requester_id"] and f"{ticket['requester_id']:d}"
            self.entries[id] = Entry(ticket["external_id"], contact, is_complete=ticket["status"] == "solved")
        entry = self.entries[id]
        entry.subject, entry.tags = ticket["subject"], ticket["tags"]
        entry.texts.append(ticket["comment"]["body"])
        return Reply({"ticket": {"id": int(id)}}, 201 if request.method == "POST" else 200)


class ServiceNow(App):
    name = "servicenow"
    token_path = "/oauth_token.do"
    script_path = "/scripts/openframe/latest/openFrameAPI.min.js"
    log_path = r"/api/now/table/interaction(/(?P<id>\w+))?"

    def contact_id(self, number: int) -> str:
        return f"{number + 1:032x}"

    def grant(self, scope: str) -> Json:
        if not is_in_manual("glide.oauth.inbound.client.credential.grant_type.enabled"):
            raise ValueError("This grant is off until its system property exists")
        return {"token_type": "Bearer", "expires_in": 1799}

    def error(self, message: str) -> Json:
        return {"error": {"message": message}, "status": "failure"}

    def search(self, request: Request) -> Reply:
        """In an encoded query, ^OR binds more tightly than ^. An empty field is an empty text."""
        parse("/api/now/table/customer_contact", request.path)

        def holds(contact: Json, condition: str) -> bool:
            name, operator, value = parse("([a-z_]+)(=|LIKE)(.+)", condition).groups()
            return value in contact[name] if operator == "LIKE" else value.lower() == contact[name].lower()

        groups = [group.split("^OR") for group in re.split(r"\^(?!OR)", request.query["sysparm_query"])]
        rows = []
        for number, (name, email, phone) in enumerate(self.people):
            contact = {"sys_id": self.contact_id(number), "name": name, "email": email or "", "account": ""}
            contact |= {"phone": "", "mobile_phone": phone or "", "active": "true"}
            if all(any(holds(contact, each) for each in group) for group in groups):
                rows.append({key: contact[key] for key in request.query["sysparm_fields"].split(",")})
        return Reply({"result": rows[: int(request.query["sysparm_limit"])]})

    def create(self, request: Request) -> Reply:
        parse("/api/now/table/sn_customerservice_case", request.path)
        self.cases.append((request.json["contact"], request.json["short_description"]))
        return Reply({"result": {"sys_id": uuid.uuid4().hex}}, 201)

    def log(self, request: Request, id: str | None) -> Reply:
        """A journal's display value has the newest entry first."""
        if request.method == "GET":
            found = self.with_key(parse("sys_id=([0-9a-f]{32})", request.query["sysparm_query"])[1])
            return Reply({"result": [{"sys_id": id, "work_notes": "\n\n".join(e.texts[::-1])} for id, e in found]})
        fields = request.json
        if id is None:
            if (id := fields["sys_id"]) in self.entries:
                return Reply(self.error("Operation Failed"), 403)
            self.entries[id] = Entry(id, fields["contact"] or None, is_complete=fields["state"] == "closed_complete")
        self.entries[id].subject = fields["short_description"]
        self.entries[id].texts.append(fields["work_notes"])
        return Reply({"result": {"sys_id": id}}, 201 if request.method == "POST" else 200)


ALL = [Salesforce, Dynamics, Zendesk, ServiceNow]
