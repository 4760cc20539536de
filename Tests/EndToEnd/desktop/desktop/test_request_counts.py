"""The requests of the real pages. Their clocks stand still, so that a slow machine adds no polls."""

import json
import time

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.desktop_page import DesktopPage
from support.providers.mail import Mail
from support.waiting import until
from support.widget_page import WidgetPage

# The server's pings follow real time, and a page that misses them reconnects.
PING_BY_PAGE_CLOCK = """window.WebSocket = class extends WebSocket {
    ping = setInterval(() => this.dispatchEvent(new MessageEvent("message", {data: '{"type":"ping"}'})), 10_000);
};"""


class Traffic:
    """Loads a page with a stopped clock, and lists its API requests and the types of its frames."""

    def __init__(self, page):
        self.page = page
        self.requests, self.sent, self.received = [], [], []
        self._ended = set()
        url = page.url
        page.goto("about:blank")
        page.clock.install(time=time.time() - 3600)
        page.clock.pause_at(time.time())
        page.add_init_script(PING_BY_PAGE_CLOCK)
        page.on("request", lambda request: "/api/v1" in request.url and self.requests.append(request))
        for event in ("requestfinished", "requestfailed"):
            page.on(event, lambda request: self._ended.add(request))
        page.on("websocket", self._follow)
        page.goto(url)

    def _follow(self, socket):
        socket.on("framesent", lambda frame: self.sent.append(json.loads(frame)["type"]))
        socket.on("framereceived", lambda frame: self.received.append(json.loads(frame)["type"]))

    def settle(self, *frames):
        """Waits for frames of these types, and for all responses."""

        def is_settled():
            self.page.evaluate("0")
            return set(frames) <= set(self.received) and set(self.requests) <= self._ended

        until(is_settled, "the page to settle")

    def take(self):
        self.settle()
        requests, self.requests = self.requests, []
        return [f"{request.method} {request.url.partition('/api/v1')[2]}" for request in requests]


def open_desktop(centre, people, queue):
    traffic = Traffic(people.signed_in(centre.agent("Ann Lee", queue)))
    traffic.settle("ready", "state", "queues")
    desktop = DesktopPage(traffic.page).go_on_queue()
    traffic.take()
    return desktop, traffic


@pytest.mark.main_path
def test_an_idle_desktop_makes_three_requests_in_two_minutes_and_still_follows_its_queues(centre, people):
    queue = centre.queue()
    desktop, traffic = open_desktop(centre, people, queue)
    traffic.sent.clear()

    for _ in range(24):
        desktop.page.clock.run_for(10_000)
        traffic.settle()

    requests = traffic.take()
    assert "POST /directory/heartbeat" in requests and len(requests) <= 6, requests
    assert set(traffic.sent) == {"pong"}
    desktop.go_off_queue()
    centre.visitor(centre.deployment(queue)).say("Hello")
    expect(desktop.page.get_by_role("list", name="My queues")).to_contain_text("1 waiting")


@pytest.mark.main_path
def test_a_chat_of_ten_messages_reads_nothing_between_its_start_and_its_end(centre, people):
    queue = centre.queue(wrapUpCodes=[centre.wrap_up_code("Solved")])
    desktop, agent = open_desktop(centre, people, queue)
    visitor = Traffic(people.visitor(centre.deployment(queue)))
    widget = WidgetPage(visitor.page).start()
    texts = [f"Message {number}" for number in range(10)]
    widget.send(texts[0])
    visitor.settle("state")
    desktop.accept_offer(texts[0])
    expect(widget.receipt).to_contain_text("Read")

    steps = []
    for number, text in enumerate(texts[1:], 1):
        (desktop if number % 2 else widget).send(text)
        for side in (desktop, widget):
            side.expect_messages(texts[: number + 1])
        expect(desktop.log.locator(".message").last if number % 2 else widget.receipt).to_contain_text("Read")
        steps.append(agent.take() + visitor.take())
    desktop.end()
    desktop.wrap_up("Solved")
    expect(widget.new_chat_button).to_be_visible()

    assert [len(step) for step in steps[1:]] == [1] * 8, steps
    requests = [request for step in steps for request in step] + agent.take() + visitor.take()
    # Up to five of these depend on the order in which the first and the last frames arrive.
    assert len(requests) <= 36, requests


@pytest.mark.main_path
def test_five_conversations_reload_in_25_requests(assisted, centre, people):
    assisted.copilot()
    queue = assisted.queue
    both = {"media": {"chat": {"maximum": 3}, "email": {"maximum": 2, "mayBeInterruptedBy": ["chat"]}}}
    desktop = DesktopPage(people.signed_in(centre.agent("Bea Lund", queue, utilization=both))).go_on_queue()
    names = ["Ada", "Ben", "Cleo", "Dan", "Eva"]
    with Mail(centre) as mail:
        mail.connect(queue)
        for name in names:
            centre.customer(name, emails=[address := centre.email(name.lower())])
            if name in names[:2]:
                mail.write(address, f"{name} asks")
            else:
                centre.visitor(centre.deployment(queue, askEmail=True), email=address).say(f"{name} asks")
            desktop.accept_offer(f"{name} asks")

        traffic = Traffic(desktop.page)

        traffic.settle("ready", "watching", "state", "queues")
        for name in names:
            expect(desktop.work.filter(has_text=f"{name} asks").locator("strong")).to_have_text(name)
        desktop.expect_messages(["Eva asks"], "customer")
        desktop.page.clock.run_for(5000)
        requests = traffic.take()
        assert len(requests) <= 25, "\n".join(requests)
        desktop.open("Cleo")
        expect(desktop.page.get_by_role("tab", name="Suggestions")).to_be_visible()


def test_overviews_leave_out_what_the_agent_may_not_read(centre, other_centre):
    own, colleagues, foreign = centre.chat("Mine"), centre.chat(name="Bob Stone"), other_centre.chat()
    own.add_note("Call back")

    ids = ",".join([own.id, colleagues.id, foreign.id, "missing"])
    [overview] = own.agent.api.get("/conversation-overviews", ids=ids)["items"]

    assert (overview["id"], overview["notes"][0]["text"]) == (own.id, "Call back")
    assert overview["messages"]["items"] == own.agent.api.get(f"{own.path}/messages")["items"]
    assert overview["names"]["queues"] == {own.queue: "Queue of Ann Lee"}
    assert overview["parts"] == {"unrecordedSegment": centre.conversation(own.id)["segments"][0]["id"]}
    too_many = ",".join(map(str, range(21)))
    assert (
        "at most 20" in refused(own.agent.api.request("GET", f"/conversation-overviews?ids={too_many}"), 400)["detail"]
    )
