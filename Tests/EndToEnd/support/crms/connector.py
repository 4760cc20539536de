"""A CRM connector with the supplied data actions, and the CRM's page with its panel."""

import json
import re
from pathlib import Path
from typing import Self

from playwright.sync_api import Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.crms.servers import App, Entry
from support.processes import ROOT
from support.users import User
from support.waiting import until, until_equal

WEB = ROOT / "web/src"


class Connector:
    """Every host in the vendor's templates is replaced by the stand-in."""

    def __init__(self, centre: Centre, crm: App, *queues: str, **fields: Json) -> None:
        self.centre, self.crm = centre, crm
        self.id = centre.id("Connector")
        self.path = f"/crm-connectors/{self.id}"
        self.panel_origin = centre.url.replace("127.0.0.1", "panel.localhost")
        self.panel = f"{self.panel_origin}/api/v1{self.path}/panel"
        crm.panel = f"{self.panel}?origin={crm.origin}&app_guid=top_bar"
        self.document = {
            "name": "Connector",
            "division": centre.division,
            "vendor": crm.name,
            "crmUrl": crm.origin,
            "panelUrl": self.panel_origin,
            "desktop": centre.create("embedded-desktops", "Panel", allowedParents=[crm.origin, self.panel_origin]),
            "queues": queues,
            **self._create_actions(),
        }
        if crm.name == "zendesk":
            self.document["scriptUrl"] = crm.origin + crm.script_path
        self.configure(**fields)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        """No entry may be retried after its stand-in has gone."""
        self.centre.admin.request("DELETE", self.path)

    def configure(self, **fields: Json) -> None:
        self.centre.admin.put(self.path, self.document | fields)

    def _create_actions(self) -> dict[str, str]:
        centre, crm = self.centre, self.crm
        text = (WEB / f"shared/vendors/{crm.name}.json").read_text()
        template = json.loads(re.sub(r"https://[\w.-]+", crm.url, text).replace("YOUR-TENANT", "tenant"))

        def create(kind: str, document: Json, **fields: Json) -> str:
            document.pop("id", None)
            return centre.create(kind, **document | fields, division=centre.division)

        if crm.name == "zendesk":
            template["integrations"][0]["scope"] = "read write"
        integration = create("integrations", template["integrations"][0], username="client", secret=crm.secret)
        actions = dict(zip(["findByEmail", "findByPhone"], template["dataActions"], strict=False))
        actions |= json.loads((WEB / f"features/core/admin/crm/logActions/{crm.name}.json").read_text())
        # The breaker's pause would only make the tests wait.
        return {
            key: create("data-actions", each, integration=integration, breakerFailures=1000)
            for key, each in actions.items()
        }

    def entries(self, **query: str) -> list[Json]:
        return list(self.centre.admin.get(f"{self.path}/entries", **query)["items"])

    def retry(self) -> None:
        self.centre.admin.post(f"{self.path}/retry")

    def failure(self) -> Json:
        return until(lambda: [each for each in self.entries() if each["attempts"]], "an entry to fail")[0]

    def logged(self, count: int = 1) -> list[Entry]:
        """Waits until Tandem has logged this many entries and has no others. Returns all that the CRM has."""
        until_equal(lambda: [each["state"] for each in self.entries()], ["logged"] * count)
        return list(self.crm.entries.values())


class CrmPage:
    """The stand-in's page. `desktop` is the embedded desktop, inside the connector's `panel`."""

    def __init__(self, crm: App, page: Page) -> None:
        self.page = page
        self.panel = page.frame_locator("[name=panel]")
        self.desktop = self.panel.frame_locator("iframe")
        self.record = page.get_by_role("heading")
        self.presence = page.get_by_label("CRM presence")
        page.goto(crm.origin)

    def sign_in(self, user: User, has_session: bool = False) -> Self:
        with self.page.expect_websocket():
            with self.page.expect_popup() as opened:
                self.desktop.get_by_role("button", name="Sign in").click()
            if not has_session:
                opened.value.get_by_label("Username").fill(user.username)
                opened.value.get_by_label("Password").fill(user.password)
                opened.value.evaluate("document.querySelector('form').requestSubmit()")
        return self.wait_for_desktop()

    def wait_for_desktop(self) -> Self:
        expect(self.desktop.get_by_role("button", name="Presence:")).to_be_enabled()
        return self

    def accept(self) -> None:
        self.desktop.get_by_role("button", name="Accept").click()

    def click_phone(self, number: str, contact: str) -> None:
        self.page.evaluate("(values) => showPhone(...values)", [number, contact])
        self.page.get_by_role("button", name=number).click()

    def value(self, name: str) -> Json:
        """`name` is opened, presencesSet or timesShown."""
        return self.page.evaluate(name)


def start_chat(centre: Centre, queue: str, attributes: Json = None, **customer: str) -> str:
    body = {"mediaType": "chat", "queue": queue, "attributes": attributes or {}, "customer": customer or None}
    return str(centre.integration.post("/conversations", body)["id"])


def wrap_up(centre: Centre, agent: User, conversation: str, code: str, notes: str = "") -> None:
    [segment] = [each for each in centre.conversation(conversation)["segments"] if each["agent"] == agent.id]
    agent.api.post(f"/segments/{segment['id']}/wrap-up", {"code": code, "notes": notes})


def download_manifest(people: People, connector: Connector) -> Path:
    admin = connector.centre.user("Connector Installer", ["admin"], divisions=["*"])
    page = people.signed_in(admin, f"/admin{connector.path}")
    with page.expect_download() as download:
        page.get_by_role("button", name="Download the").click()
    return download.value.path()
