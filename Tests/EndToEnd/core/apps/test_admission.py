"""An overloaded instance refuses new work and reports, and keeps serving open conversations."""

import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from support.api import Api, is_ready, refused
from support.centre import Centre
from support.engagement import Engagement
from support.fixtures import own_stack
from support.health import Health
from support.instance import Instance
from support.postgres_session import PostgresSession
from support.tracked_shop import TrackedShop
from support.visitor import message
from support.waiting import until, until_equal
from support.widget_page import WidgetPage

stack = own_stack()


@pytest.fixture(scope="module")
def instance(stack):
    with Instance(stack, api={"concurrentRequests": 1}) as instance:
        yield instance


def wait_for_load(health, count):
    until(lambda: f"\ntandem_apps_admission_in_progress {count}\n" in health.metrics(), f"a load of {count}")


@contextmanager
def overloaded(stack, instance, conversation):
    """Fills the instance with reads that wait for a lock. Their time limits end at different moments."""
    health, is_over = Health(stack, instance.url), threading.Event()

    def read():
        while not is_over.is_set():
            health.api.request("GET", f"/conversations/{conversation}/notes")

    with ThreadPoolExecutor(2) as readers, PostgresSession(instance.settings["database"]["url"]) as session:
        try:
            session.execute("BEGIN; LOCK notes")
            readers.submit(read)
            wait_for_load(health, 1)
            refused(health.api.request("GET", "/statistics"), 503, "overloaded")
            readers.submit(read)
            yield health
        finally:
            is_over.set()
    wait_for_load(health, 0)


def test_open_conversations_continue_while_new_work_is_refused_without_effect(stack, instance, centre):
    chat = centre.chat()
    visitor, agent = Api(instance.url, chat.visitor.token, centre.origin), Api(instance.url)
    work = {"mediaType": "chat", "queue": chat.queue, "externalId": "case-1"}

    with overloaded(stack, instance, chat.id) as health:
        for path, body, pause in [
            ("/reports/query", {}, "5"),
            ("/widget/sites/shop/events", {}, "5"),
            ("/conversations", work, "2"),
        ]:
            response = health.api.request("POST", path, body)
            assert "serves open conversations before" in refused(response, 503, "overloaded")["detail"]
            assert response.headers["Retry-After"] == pause

        login = {"username": chat.agent.username, "password": chat.agent.password}
        assert agent.request("POST", "/session", login).is_success
        assert agent.request("POST", f"/conversations/{chat.id}/messages", {"text": "Yes?"}).status_code == 201
        assert visitor.request("POST", "/widget/messages", message("My order")).status_code == 201
        refused(Api(instance.url).request("POST", "/channels/twilio-numbers/unknown/webhook"), 404)
        assert is_ready(instance.url) and is_ready(instance.url, "/livez")
        assert 'tandem_apps_admission_refused_total{class="background"} 0' not in health.metrics()

    health.expect("overload", "warning", "New work was refused")
    assert health.api.request("POST", "/conversations", work).status_code == 201
    assert chat.visitor.texts() == ["Hello", "Yes?", "My order"]


def test_the_widget_says_why_it_waits_and_loses_no_message(stack, instance, centre, people):
    queue = centre.queue()
    direct = WidgetPage(people.visitor(centre.deployment(queue), via=instance.url)).start()
    asking = WidgetPage(people.visitor(centre.deployment(queue, "Form", askName=True), via=instance.url))
    asking.open()
    asking.panel.get_by_role("textbox", name="Name").fill("Robin")

    with overloaded(stack, instance, centre.abandoned()):
        direct.send("Hello", wait=False)
        asking.start_button.click()
        expect(asking.panel).to_contain_text("We are very busy right now")
        expect(direct.panel).to_contain_text("We are very busy right now. Keep this page open")

    (waiting,) = until(lambda: centre.admin.get("/conversations", queue=queue)["items"], "the chat")
    sent = until(lambda: centre.admin.get(f"/conversations/{waiting['id']}/messages")["items"], "its message")
    assert [item["text"] for item in sent] == ["Hello"]
    asking.start_button.click()
    expect(asking.composer).to_be_visible()


def test_refused_tracking_events_follow_the_visitor_to_the_next_page(stack, instance, centre, people, site):
    engagement = Engagement(Centre(stack, site.origin, instance.url))
    shop = TrackedShop(engagement, people, site)
    visitor = shop.browser()

    with overloaded(stack, instance, centre.abandoned()):
        visitor.go("/?utm_source=newsletter")
        # Playwright delivers events only during a call.
        until(lambda: visitor.page.title() and len(visitor.requests) > 1, "the script to repeat its request")
        visitor.go("/tents")

    visitor.page.evaluate("TandemTracking.track('done')")
    [visit] = until(engagement.visits, "the visit")
    until_equal(
        lambda: [fields.get("path", type) for type, fields in shop.events(visit) if type != "idle"],
        ["/", "/tents", "done"],
    )
    assert visit["attributes"]["utmSource"] == "newsletter"
    until_equal(visitor.saved_events, [])


def test_a_page_warns_while_its_data_cannot_be_renewed(stack, instance, centre, people, engagement):
    engagement.visitor().view("/tents")
    page = people.signed_in(centre.user("Sue", ["supervisor"]), f"{instance.url}/engagement")
    warning = page.get_by_text("parts of this page are out of date")
    expect(page.get_by_role("table")).to_be_visible()

    with overloaded(stack, instance, centre.abandoned()):
        expect(warning).to_be_visible(timeout=120_000)

    expect(warning).to_be_hidden()


def test_a_stalled_upload_is_no_load(stack, instance):
    head = (
        f"POST /api/v1/offers/any/accept HTTP/1.1\r\nHost: tandem\r\nAuthorization: Bearer {stack.token('admin')}\r\n"
        "Content-Length: 2\r\nExpect: 100-continue\r\n\r\n"
    )
    with socket.create_connection(("127.0.0.1", instance.port), timeout=60) as upload:
        upload.sendall(head.encode())
        assert upload.recv(1024).startswith(b"HTTP/1.1 100")
        wait_for_load(Health(stack, instance.url), 0)
