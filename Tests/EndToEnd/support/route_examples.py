"""Example requests for the tests that are generated from the OpenAPI document."""

import re
import uuid
from dataclasses import replace

from support.case_system import CaseSystem
from support.cobrowse import CoBrowseExamples
from support.documents import DocumentExamples
from support.engagement_examples import EngagementExamples
from support.exports import ended
from support.flow_runs import Caller, publish_flow, step
from support.history import HistoryExamples
from support.knowledge import ARTICLES, Knowledge
from support.mobile_apps import mobile_app_document
from support.outbound_examples import OutboundExamples
from support.performance_examples import PerformanceExamples
from support.quality_examples import QualityExamples
from support.route_bodies import example_bodies
from support.scripts import field, page
from support.team import TeamExamples
from support.telephony import tones
from support.telephony_examples import telephony_documents
from support.triggers import call_trigger, item_flow, runs
from support.waiting import until
from support.work import Work
from support.workforce_examples import WorkforceExamples

# These need a mail. The tests in the folder `mail` call them with the right roles, and from other divisions.
MAIL_ROUTES = re.compile(
    r"/(mail-reviews|filtered-mail)/\{id\}"
    r"|/conversations/.*/(mail-defaults|mail-recipients|mail-customer|sent-mail|\{fileId\}/mail)"
)
# These need a call. The tests in the folders `voice` and `colleagues` call them, also as other users.
CALL_ROUTES = re.compile(
    r"/phone/(calls|connections|recordings/|relay-servers)|/conversations/\{id\}/recordings/|/telephony/test-"
    r"|/unknown-payments/"
)
# These need a carrier. `phone/numbers/test_number_orders.py` calls them, also as other users.
CARRIER_ROUTES = re.compile(r"/carrier-accounts/\{id\}/(?!orders$)")
# These need a reply to a campaign. `outbound/test_notification_replies.py` calls them, also as other users.
CAMPAIGN_ROUTES = re.compile(r"/conversations/\{id\}/campaign")
# This needs a missing file. `channels/test_failures.py` calls it, also as another user.
FILE_ROUTES = re.compile(r"/conversations/\{id\}/files/\{fileId\}/fetch")
# These need a second factor, a fresh proof or another session. The tests in the folder `accounts` call them.
ACCOUNT_ROUTES = re.compile(r"/account/(?!sessions$|confirmation$)|/users/\{id\}/second-factors")
# These are about a chat that has ended in a queue with a copilot.
ASSIST_ROUTES = re.compile(r"/conversations/\{id\}/(suggestions|summar|wrap-up-proposal)")
FIXED_IDS = {"customer-languages": "is", "organization-profiles": "organization", "sign-in-policies": "default"}
AUDIO = tones.wav_of(tones.tone(tones.Tone.PROMPT, 0.1))


class Examples:
    """Valid requests for the applications' routes, about things in one division. Their bodies are in `route_bodies`."""

    def __init__(self, centre, receiver, account):
        self.centre = centre
        self.backup = "none"
        self.flow_version = 1
        unstaffed = centre.queue("Unstaffed")
        flow = publish_flow(centre, step("agent", "transfer", queue=unstaffed))
        self.flow_run = Caller(centre, flow, unstaffed, mediaType="chat").run_id
        trigger = call_trigger(centre, receiver, "created", condition="false")
        work = Work(centre)
        work.item(work.worktype("Triggered"))
        [self.trigger_run] = until(lambda: runs(centre, trigger=trigger), "a trigger's run")
        self.embedded = f"crm-{uuid.uuid4().hex}"
        centre.admin.put(f"/embedded-desktops/{self.embedded}", {"name": "CRM", "allowedParents": [centre.origin]})
        sites = {"crmUrl": "https://crm.example", "panelUrl": "https://panel.example"}
        framed = centre.create("embedded-desktops", "Framed", allowedParents=list(sites.values()))
        connector = {"name": "Connector", "division": centre.division, "vendor": "zendesk", "desktop": framed} | sites
        self.connector = centre.create("crm-connectors", **connector)
        self.knowledge = Knowledge(centre)
        self.base = self.knowledge.base()
        self.assisted, self.suggestion = self._assisted_chat()
        visitor = centre.visitor(self.assisted.deployment)
        visitor.say("Hello")
        self.chat = replace(self.assisted, id=centre.accept(self.assisted.agent), visitor=visitor)
        self.file = self.chat.send_file("receipt.txt", b"paid")
        self.cobrowse = CoBrowseExamples(centre, self.chat)
        self.account = account.connect(self.chat.queue)
        self.consent = {"channel": account.channel, "address": account.new_customer(), "state": "optedIn"}
        self.start = {"clientId": "example", "to": self.consent["address"]}
        centre.admin.post("/consents", self.consent)
        self.on_account = self.chat.agent.api.post(f"{account.path}/conversations", self.start)["conversation"]
        self.other_accounts = {item["kind"] for item in centre.admin.get("/channel-kinds")["items"]} - {account.kind}
        division, topics = centre.division, [{"id": "help", "label": "Help", "queue": self.chat.queue}]
        integration = {"name": "CRM", "baseUrl": receiver.url, "division": division}
        action = {"integration": centre.create("integrations", **integration), "rest": {"method": "POST"}}
        pages = [page("start", field("order"))]
        centre.create("agent-scripts", "Script", division=division, queues=[self.chat.queue], pages=pages)
        self.case_system = CaseSystem(centre, receiver)
        defaults = {"queue": unstaffed, "workbin": centre.create("workbins", "Captured", division=division)}
        captured = centre.create("worktypes", "Captured", division=division, defaults=defaults, distribution="pull")
        point = {"name": "Portal", "division": division, "worktype": captured}
        intake = f"/capture-points/{centre.create('capture-points', **point)}"
        task = centre.admin.post(f"{intake}/tasks?waitSeconds=50", {"name": "Example"})
        self.captured = {
            "capture-imports": centre.admin.post(f"{intake}/imports", [{}])["id"],
            "captured-tasks": task["id"],
            "workitems": task["item"],
        }
        messenger = {"name": "Example", "division": division, "routing": {"queue": unstaffed}}
        named = {"name": "Example", "division": division}
        topic = centre.create("social-topics", "Brand", division=division)
        self.outbound = OutboundExamples(centre, unstaffed, receiver.url)
        self.quality = QualityExamples(centre, self.chat, self.assisted.id)
        self.workforce = WorkforceExamples(centre, self.chat.agent)
        self.performance = PerformanceExamples(centre, self.chat.agent)
        self.engagement = EngagementExamples(centre)
        self.team = TeamExamples(centre)
        self.workspaces = DocumentExamples(centre)
        self.history = HistoryExamples(centre, self.chat)
        self.documents = {
            account.kind: account.settings() | named | {"routing": {"queue": unstaffed}},
            "social-escalation-rules": named | {"keywords": ["refund"], "queue": unstaffed},
            "social-ingestion-rules": named | {"keywords": ["acme"], "topic": topic},
            "social-topics": named,
            "agent-scripts": {"name": "Example", "division": division, "pages": pages},
            "bots": self.knowledge.bot_document(),
            "capture-points": point,
            "case-systems": self.case_system.document | {"agents": []},
            "copilots": named | {"knowledgeBases": [self.base]},
            "crm-connectors": connector,
            "data-actions": {"name": "Example", "division": division, **action},
            "embedded-desktops": {"name": "Example", "allowedParents": [centre.origin]},
            "flows": {"name": "Example", "division": division, "steps": [{"id": "done", "type": "end"}]},
            "group-mappings": {"name": "Example"},
            "help-sites": named | {"knowledgeBase": self.base},
            "identity-providers": {"name": "Example", "issuer": centre.url, "clientId": "tandem", "disabled": True},
            "integrations": integration,
            "journeys": {"name": "Example", "division": division, "nodes": [{"id": "a", "eventType": "acdStartEvent"}]},
            "knowledge-bases": named,
            "knowledge-websites": named | {"base": self.base, "url": f"{centre.url}/demo", "pageLimit": 1},
            "away-reasons": named,
            "customer-languages": {},
            "custom-metrics": named | {"report": "queues", "formula": "abandoned / offered"},
            "report-alerts": named | {"report": "queues", "metric": "abandonRate", "warning": 0.1, "isPaused": True},
            "labels": named,
            "macros": named | {"actions": [{"type": "end"}]},
            "matrix-accounts": messenger
            | {"homeserverUrl": centre.url, "userId": "@a:example.test", "accessToken": "a"},
            "model-providers": named | {"url": receiver.url, "chatModel": "chat"},
            "open-messaging-accounts": messenger | {"url": receiver.url, "secret": receiver.secret},
            "telegram-bots": messenger | {"apiUrl": centre.url, "username": "example_bot", "token": "1:a"},
            "line-accounts": messenger
            | {"apiUrl": centre.url, "contentUrl": centre.url, "basicId": "@a", "channelId": "1", "channelSecret": "a"},
            "oauth-clients": {"name": "Example", "roles": ["integration"]},
            "organization-profiles": {"language": "en"},
            "predictive-queues": {"queue": unstaffed, "division": division},
            "queue-flows": {"name": "Example", "division": division, "queue": centre.queue("With flows")},
            "queue-thresholds": {
                "name": "Example",
                "metric": "waiting",
                "warning": 5,
                "division": division,
                "raiseAlerts": False,
            },
            "roles": {"name": "Example"},
            "sign-in-policies": {"secondFactorRoles": []},
            "screen-pops": {"name": "Example", "division": division},
            "standard-responses": {"name": "Example", "text": "Hello", "division": division},
            "triggers": {"name": "Example", "division": division, "events": ["due"], "flow": item_flow(centre)},
            "users": {"name": "Example", "username": centre.id("example"), "roles": ["agent"]},
            "web-deployments": {"name": "Example", "allowedOrigins": ["self"], "topics": topics, "division": division},
            "mobile-apps": mobile_app_document(centre, self.chat.deployment, receiver.url),
            "alert-destinations": {"name": "Example", "type": "webhook", "url": receiver.url, "paused": True},
            "account-senders": {
                "type": "smtp",
                "from": "no-reply@example.com",
                "smtp": {"host": "127.0.0.1", "port": 9},
            },
            "webhooks": receiver.document(),
            "phone-systems": named | {"platform": "other", "scimUrl": receiver.url, "scimToken": "example"},
            "payment-applications": named | {"url": receiver.url, "secretKey": "sk_test", "currency": "EUR"},
            **telephony_documents(centre, named, unstaffed, self.chat.agent),
            **self.outbound.documents,
            **self.quality.documents,
            **self.workforce.documents,
            **self.performance.documents,
            **self.engagement.documents,
            **self.team.documents,
            **self.workspaces.documents,
        }

    def _assisted_chat(self):
        """Returns an ended chat that has a summary, and the id of a suggestion in it."""
        centre = self.centre
        # The deployment's second chat stays connected for the whole module, however slow the machine is.
        chat = centre.chat("What is the baggage allowance?", coBrowse={}, idleSeconds=86_400)
        centre.create("copilots", "Copilot", division=centre.division, queues=[chat.queue], knowledgeBases=[self.base])
        [suggestion] = chat.agent.api.post(f"{chat.path}/suggestions", {})["items"]
        chat.agent.api.post(f"{chat.path}/end")
        chat.agent.api.post(f"{chat.path}/wrap-up-proposal")
        return chat, suggestion["id"]

    def can_succeed(self, operation):
        """All kinds of channel account share their routes' code, so one kind stands for them."""
        is_other_account = operation.path.split("/")[1] in self.other_accounts and "{" in operation.path
        needs_more = any(
            routes.match(operation.path)
            for routes in (MAIL_ROUTES, CALL_ROUTES, CARRIER_ROUTES, CAMPAIGN_ROUTES, FILE_ROUTES, ACCOUNT_ROUTES)
        )
        needs_more |= operation.path.startswith(
            ("/system-status/instances/", "/quality-exports/", "/telephony/machines/", "/mailbox-consents/")
        )
        # An entry is only for the editors of its kind. The tests in `core/history` read and restore them by role.
        needs_more |= operation.path.startswith("/history/")
        # These need account email. `insights/exports/test_report_emails.py` covers them.
        needs_more |= operation.path in ("/alert-emails/test", "/report-schedules/{id}/send")
        # This needs a CRM. `desktop/crm/test_crm_panel.py` covers it.
        needs_more |= operation.path == "/crm-connectors/{id}/agent-status"
        needs_floor_2 = operation.path.startswith("/erased-customers/")
        return not (is_other_account or needs_more or needs_floor_2)

    def request(self, operation, owner=None):
        """Returns the arguments of `Api.request`. Creates the document that the request is about."""
        kind = operation.path.split("/")[1]
        if operation.path.startswith("/case-systems/{id}/"):
            return self.case_system.example(operation.method, operation.path, prepares=owner is not None)
        types = operation.spec.get("requestBody", {}).get("content", {})
        if self.cobrowse.covers(operation.path):
            return self.cobrowse.request(operation.method, operation.path, bool(types))
        if kind in ("imports", "table-conversions"):
            conversion = {"method": "POST", "path": "/table-conversions", "content": b"name\nAnn"}
            (owner or self.chat.agent).api.request(**conversion, params={"importId": "example"})
            return conversion if types else {"method": operation.method, "path": operation.path.format(id="example")}
        if self.outbound.covers(operation.path):
            return self.outbound.request(operation.method, operation.path, types)
        if self.quality.covers(operation.path):
            return self.quality.request(operation.method, operation.path, types, owner)
        if self.workforce.covers(operation.path):
            return self.workforce.request(operation.method, operation.path, types)
        if self.performance.covers(operation.path):
            return self.performance.request(operation.method, operation.path, types, owner)
        if self.engagement.covers(operation.path):
            return self.engagement.request(operation.method, operation.path)
        if self.history.covers(operation.path):
            return self.history.request(operation.method, operation.path)
        if operation.path.startswith("/history/"):
            [entry] = self.centre.admin.get("/history", kind="queues", q=self.centre.division, limit=1)["items"]
            request = {"method": operation.method, "path": operation.path.format(id=entry["id"])}
            return request | ({"body": {"dryRun": True}} if types else {})
        if self.workspaces.covers(operation.path):
            return self.workspaces.request(operation.method, operation.path, owner)
        if kind == "team-chats":
            return self.team.request(operation.method, operation.path, owner)
        id = self.chat.id
        if kind in ("dashboards", "listening-views", "saved-views", "task-views"):
            id = self.centre.id(uuid.uuid4().hex)
            (owner or self.chat.agent).api.put(f"/{kind}/{id}", example_bodies(self)[f"/{kind}/{{id}}"])
        elif kind in ("report-exports", "report-schedules"):
            api = (owner or self.chat.agent).api
            id = api.call("POST", f"/{kind}", example_bodies(self)[f"/{kind}"], headers={"Idempotency-Key": "example"})[
                "id"
            ]
            if owner and operation.path.endswith(("/cancel", "/file")):
                ended(api, {"id": id})
        elif kind in self.captured:
            id = self.captured[kind]
        elif operation.path.startswith("/capture-points/{id}/"):
            id = self.centre.id("Portal")
        elif operation.path.startswith("/knowledge-bases/{id}/"):
            id = self.base
            self.knowledge.article(id, "returns", *ARTICLES["returns"])
        elif ASSIST_ROUTES.match(operation.path):
            id = self.assisted.id
        elif "/copilot-texts/" in operation.path:
            self.chat.visitor.say("What is the baggage allowance?")
            draft = self.chat.agent.api.post(f"{self.chat.path}/reply-draft", {})
            return {"method": "PATCH", "path": f"{self.chat.path}/copilot-texts/{draft['id']}", "body": {"used": True}}
        elif operation.path.endswith("{id}/agreement"):
            id = self.quality.quality.form()
        elif kind == "channels":
            id = self.account.id
        elif operation.path.endswith(("{id}/channel", "{id}/replies")):
            id = self.on_account
        elif operation.path.endswith("/consent-decisions"):
            return self._consent_decision(operation.path)
        elif operation.path == "/consents/{id}":
            self.centre.admin.post("/consents", self.consent | {"address": (address := self.account.new_customer())})
            id = self.centre.admin.get("/consents", q=address)["items"][0]["id"]
        elif operation.path.endswith("/away-reason"):
            id = self.chat.agent.id
            # Shared, so that only the agent decides access. Its id must not name the division.
            self.centre.admin.put("/away-reasons/shared-example", {"name": "Shared example"})
        elif kind == "flow-runs":
            id = self.flow_run
        elif kind == "trigger-runs":
            id = self.trigger_run["id"]
        elif kind == "flows":
            id = self.centre.create(kind, **self.documents[kind])
            self.flow_version = self.centre.admin.post(f"/flows/{id}/publish", {})["publishedVersion"]
        elif kind in self.documents:
            own_id = self.documents[kind]["queue"] if kind == "predictive-queues" else FIXED_IDS.get(kind)
            id = own_id or self.centre.id("example")
            self.centre.admin.put(f"/{kind}/{id}", self.documents[kind])
            if operation.path == "/voice-prompts/{id}/audio":
                self.centre.admin.call("PUT", f"/{kind}/{id}/audio", content=AUDIO)
            if operation.path.endswith("/{fragment}"):
                self.centre.admin.call("PUT", f"/{kind}/{id}/fragments/1", content=AUDIO)
        elif operation.path.startswith("/application-backups/"):
            self.centre.admin.delete(f"/{kind}/{self.backup}")
            id = self.backup = self.centre.admin.post(f"/{kind}")["id"]
        elif kind in ("retention", "retention-periods"):
            period = {"days": 730}
            self.centre.admin.put("/retention-periods/team-chat", period)
            request = {"method": operation.method, "path": operation.path.format(id="team-chat")}
            return request | ({"body": period} if types else {"params": period} if "preview" in operation.path else {})
        elif kind == "customers":
            id = self.centre.customer("Example")
        elif operation.path == "/reports/interactions/{id}":
            until(lambda: self.chat.agent.api.request("GET", f"/reports/interactions/{id}").is_success, "its facts")
        elif operation.path.startswith("/what-ifs/"):
            author = owner.api if owner else self.centre.stack.api("admin", subject=uuid.uuid4().hex)
            id = author.post("/what-ifs", example_bodies(self)["/what-ifs"])["id"]
        elif kind == "widget":
            id = self.chat.deployment if "deployments" in operation.path else self.file
            if operation.path == "/widget/devices/{device}":
                self.centre.admin.put(f"/mobile-apps/{self.centre.id('example')}", self.documents["mobile-apps"])
        secret = self._only_secret(id) if "/secrets" in operation.path else None
        parts = {"fileId": self.file, "secretId": secret, "article": "returns", "suggestion": self.suggestion}
        parts |= {"device": uuid.uuid4().hex, "fragment": "1", "order": "1"}
        path = operation.path.format(id=id, kind=self.account.kind, version="latest", recording="1", **parts)
        request = {"method": operation.method, "path": path}
        if operation.path == "/quality-exports/{id}/file":
            request["params"] = {"name": "example.json"}
        if operation.path == "/flows/{id}/draft":
            request["headers"] = {"If-Match": "*"}
        tables = "capture-points|(people|customer)-imports|bots|bot-example-previews"
        if "application/octet-stream" in types and re.fullmatch(tables, kind):
            return request | {"content": b"name,email,text,intent\nExample,imported@example.com,Imported,imported"}
        if kind == "holiday-previews":
            return request | {"content": b"BEGIN:VCALENDAR\r\nEND:VCALENDAR\r\n"}
        if "application/octet-stream" in types and kind in ("voice-prompts", "number-voices"):
            return request | {"content": AUDIO}
        if "application/octet-stream" in types:
            return request | {"params": {"name": "note.txt"}, "content": b"text"}
        if operation.path == "/references":
            return request | {"params": {"kind": "queues", "id": self.chat.queue}}
        if operation.path == "/app-configuration/documents":
            return request | {"params": {"kind": "standard-responses"}}
        if types:
            return request | {"body": example_bodies(self).get(operation.path, self.documents.get(kind))}
        return request

    def _consent_decision(self, path):
        self.account.write(self.consent["address"], "Too many messages")
        channel = f"/conversations/{self.on_account}/channel"
        reviews = until(lambda: self.centre.admin.get(channel)["consentReviews"], "the possible opt-out")
        body = {"review": reviews[0]["id"], "decision": "noOptOut"}
        return {"method": "POST", "path": path.format(id=self.on_account), "body": body}

    def _only_secret(self, client):
        path = f"/oauth-clients/{client}/secrets"
        for secret in self.centre.admin.get(path)["items"]:
            self.centre.admin.delete(f"{path}/{secret['id']}")
        return self.centre.admin.post(path, {})["id"]
