"""Interactions that wait follow the current hours of their service line, not those at their arrival."""

import uuid
from datetime import timedelta

import pytest

from support.api import refused
from support.waiting import until, until_equal
from support.zones import clock_of

EMERGENCY = {"active": True, "action": {"kind": "end"}}


class Line:
    """A line, its schedule and a queue that ends waiting contacts at closing. Times are hours from its creation."""

    def __init__(self, admin, opens, closes, **overflow):
        self.admin, self.id = admin, uuid.uuid4().hex
        self._start = clock_of(admin).replace(microsecond=0)
        queue = {
            "name": "Queue",
            "autoAnswer": True,
            "whenClosing": "flowOut",
            "overflow": {"action": "end"} | overflow,
        }
        admin.put(f"/queues/{self.id}", queue)
        self.set_hours(opens, closes)
        self.configure()

    def time(self, hours):
        return f"{self._start + timedelta(hours=hours):%FT%T}"

    def set_hours(self, opens, closes):
        openings = [{"start": self.time(opens), "end": self.time(closes), "recurrence": "FREQ=DAILY"}]
        self.admin.put(f"/schedules/{self.id}", {"name": "Hours", "timeZone": "UTC", "openings": openings})

    def configure(self, **fields):
        self.admin.put(f"/service-lines/{self.id}", {"name": "Line", "queue": self.id, "schedule": self.id, **fields})

    def add_holiday(self, start, end):
        day = {"name": "Holiday", "start": self.time(start), "end": self.time(end), "action": {"kind": "end"}}
        self.configure(specialDays=[day])

    def add_agent(self):
        self.admin.put(f"/agents/{self.id}", {"name": "Ida", "managedBy": "desk"})
        self.admin.put(f"/queues/{self.id}/members/{self.id}", {})
        self.admin.put(f"/agents/{self.id}/presence", {"presence": "available", "onQueue": True})

    def arrive(self, media):
        return "/conversations/" + self.admin.post("/conversations", {"mediaType": media, "serviceLine": self.id})["id"]

    def advance(self, hours):
        self.admin.post("/cluster/test-clock", {"advanceSeconds": hours * 3600})

    def await_next_change(self, path, hours):
        def read():
            response = self.admin.request("GET", f"{path}/explanation")
            return response.json().get("nextChangeAt") if response.is_success else response.text

        until_equal(read, None if hours is None else f"{self.time(hours)}.000Z")

    def await_state(self, path, state):
        until_equal(lambda: self.admin.get(path)["state"], state)


def test_longer_hours_keep_a_waiting_chat_through_a_change_of_priority_and_a_restart(nodes, admin):
    line = Line(admin, -1, 1)
    chat = line.arrive("chat")
    line.await_next_change(chat, 1)
    line.set_hours(-1, 3)
    line.await_next_change(chat, 3)
    admin.call("PATCH", chat, {"priority": 5})
    line.advance(2)
    nodes.kill("n1")
    nodes.start("n1")
    line.await_next_change(chat, 3)
    line.advance(1)
    line.await_state(chat, "ended")


@pytest.mark.parametrize(
    "close",
    [
        pytest.param(lambda line: line.set_hours(-2, -1), id="hours"),
        pytest.param(lambda line: line.add_holiday(-1, 1), id="special day"),
        pytest.param(lambda line: line.configure(emergency=EMERGENCY), id="emergency"),
    ],
)
def test_an_early_closing_ends_a_waiting_chat_but_not_mail(admin, close):
    line = Line(admin, -2, 8)
    mail, chat = line.arrive("email"), line.arrive("chat")
    line.await_next_change(chat, 8)
    close(line)
    until_equal(lambda: admin.get(chat).get("endReason"), "flowOut")
    line.add_agent()
    line.await_state(mail, "connected")


def test_a_chat_that_moves_gets_the_current_hours_until_its_line_is_deleted(admin):
    line, other = Line(admin, -1, 1), Line(admin, -1, 2)
    chat = line.arrive("chat")
    line.set_hours(-1, 3)
    admin.call("PATCH", chat, {"queue": other.id})
    until_equal(lambda: admin.get(chat)["queue"], other.id)
    line.await_next_change(chat, 3)
    admin.delete(f"/service-lines/{line.id}")
    line.await_next_change(chat, None)


def test_a_chat_flows_out_once_for_one_closing(admin):
    night = Line(admin, -1, 1)
    line = Line(admin, -1, 1, action="queue", queue=night.id)
    chat = line.arrive("chat")
    line.await_next_change(chat, 1)
    line.advance(1)
    until_equal(lambda: admin.get(chat)["queue"], night.id)
    line.await_next_change(chat, None)
    night.add_agent()
    line.await_state(chat, "connected")


@pytest.mark.parametrize("media", ["email", "message", "social"])
def test_written_messages_wait_for_the_opening_though_an_agent_is_free(admin, media):
    line = Line(admin, 2, 8, maxWaitSeconds=600)
    line.add_agent()
    refused(admin.request("POST", "/conversations", {"mediaType": "chat", "serviceLine": line.id}), 409)
    message = line.arrive(media)
    line.await_next_change(message, 2)
    line.add_holiday(1, 10)
    line.await_next_change(message, 26)
    line.advance(3)
    assert admin.get(message)["state"] == "waiting"
    line.advance(23)
    line.await_state(message, "connected")


def test_mail_waits_out_an_emergency(admin):
    line = Line(admin, -1, 8)
    chat = line.arrive("chat")
    line.configure(emergency=EMERGENCY)
    line.await_state(chat, "ended")
    line.add_agent()
    mail = line.arrive("email")
    until(lambda: "position" in admin.get(mail), "the mail to wait")
    line.advance(1)
    assert admin.get(mail)["state"] == "waiting"
    line.configure()
    line.await_state(mail, "connected")
