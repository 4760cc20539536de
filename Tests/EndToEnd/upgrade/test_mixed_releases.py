"""An instance of release 5f47f1c keeps running beside an upgraded one."""

import os
from pathlib import Path

import pytest
from playwright.sync_api import expect

from support.api import Api, refused
from support.browser import People
from support.centre import Centre
from support.desktop_page import DesktopPage
from support.flow_runs import step
from support.instance import Instance
from support.postgres import Postgres
from support.processes import ROOT
from support.sockets import EventSocket
from support.visitor import message
from support.waiting import until
from support.widget_page import WidgetPage
from support.work import Work

OLD_PROGRAM = Path(os.environ.get("TANDEM_OLD_PROGRAMS", ROOT / ".build-5f47f1c/.build/release"), "tandem-apps")
pytestmark = [
    pytest.mark.moves_clock,
    pytest.mark.skipif(not OLD_PROGRAM.exists(), reason="Needs release 5f47f1c, which chaos/centre --upgrade builds"),
]


class OldInstance(Instance):
    def command(self):
        return [OLD_PROGRAM, *super().command()[1:]]


@pytest.fixture
def mixed(stack, site):
    with (
        Postgres() as postgres,
        OldInstance(stack, database={"url": postgres.url}) as old,
        Instance(stack, database={"url": postgres.url}) as new,
        Centre(stack, site.origin, new.url) as centre,
    ):
        yield postgres, old, new, centre


def test_a_message_that_is_repeated_across_releases_and_an_outage_is_posted_once(mixed):
    postgres, old, new, centre = mixed
    chat = centre.chat()
    at_old = Api(old.url, chat.visitor.token, centre.origin)
    with_old_token = Api(new.url, at_old.get("/widget/status")["token"], centre.origin)
    before, during = message("Before"), message("During")
    first = at_old.post("/widget/messages", before)

    with postgres.stopped():
        assert chat.visitor.api.post("/widget/messages", before) == first
        refused(with_old_token.request("POST", "/widget/messages", before), 503)
        second = chat.visitor.api.post("/widget/messages", during)
        new.kill()

    assert at_old.post("/widget/messages", during) == second
    assert [item["text"] for item in at_old.get("/widget/messages")["items"]] == ["Hello", "Before", "During"]
    new.launch()
    new.wait_until_ready()


@pytest.mark.parametrize("at_old", ["desktop", "widget"])
def test_new_pages_chat_through_an_old_instance(mixed, browser, site, at_old):
    _, old, new, centre = mixed
    for_desktop, for_widget = (old, new) if at_old == "desktop" else (new, old)
    queue = centre.queue()
    with People(browser, for_desktop.url, site) as people:
        desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue)))
        widget = WidgetPage(people.visitor(centre.deployment(queue), via=for_widget.url)).start()
        widget.send("Hello")
        expect(desktop.page.get_by_role("list", name="My queues")).to_contain_text("1 waiting")
        desktop.go_on_queue().accept_offer()
        desktop.send("Hi")
        expect(desktop.log).to_contain_text("Read")
        widget.send("Thanks")
        desktop.expect_messages(["Hello", "Hi", "Thanks"])
        expect(widget.receipt).to_contain_text("Read")
        desktop.end()
        expect(widget.new_chat_button).to_be_visible()


def test_each_release_accepts_and_ends_the_sessions_of_the_other(mixed):
    _, old, new, centre = mixed
    sue = centre.user("Sue", ["supervisor"])
    for here, there in ((old, new), (new, old)):
        api, elsewhere = sue.sign_in(here.url), Api(there.url)
        elsewhere.http.cookies = dict(api.http.cookies)
        with EventSocket(elsewhere, "/session/events") as tab:
            tab.expect("ready")
            api.delete("/session")
            assert tab.close_code() == 4401


def test_new_values_are_refused_until_the_old_instance_stops(mixed):
    _, old, _, centre = mixed
    question = step("ask", "ask", text="When?", answer="time", saveAs="when", invalid="end")
    slot = {"name": "when", "type": "time", "prompt": "When?"}
    intent = {"id": "book", "examples": ["book a table", "reserve a table"], "slots": [slot]}
    documents = {
        "/steps/0/answer": ("flows", {"steps": [question, step("end", "end")]}),
        "/intents/0/slots/0/type": ("bots", {"intents": [intent]}),
        "/dateOrder": ("capture-points", {"worktype": Work(centre).worktype(), "dateOrder": "yearFirst"}),
    }

    def save(kind, fields):
        path = f"/{kind}/{centre.id('new')}"
        saved = centre.admin.request("PUT", path, {"name": "New", "division": centre.division, **fields})
        return centre.admin.request("POST", f"{path}/publish", {}) if kind == "flows" and saved.is_success else saved

    for pointer, document in documents.items():
        [error] = refused(save(*document), 422)["errors"]
        assert error["pointer"] == pointer and "upgraded" in error["detail"], error

    old.kill()

    until(lambda: all(save(*document).is_success for document in documents.values()), "the values to be accepted")
