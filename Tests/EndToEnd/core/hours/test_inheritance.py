"""Channels, flows and campaigns follow the organization's hours, unless they have their own."""

from datetime import datetime, timedelta

import pytest
from playwright.sync_api import expect

from support.admin_page import save
from support.api import Api, pointers, refused
from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.fixtures import own_stack
from support.flow_runs import Caller, publish_flow, step
from support.hours import ALWAYS, ORGANIZATION, clear_hours, close_for_a_holiday, set_hours
from support.providers.mail import Mail
from support.providers.twilio import Twilio
from support.waiting import until, until_equal
from support.widget_page import WidgetPage

stack = own_stack(test_clock=True)
CLOSED = "We are closed at the moment."


@pytest.fixture(autouse=True)
def without_hours(centre):
    clear_hours(centre)


def settings(centre, deployment):
    return Api(centre.url, origin=centre.origin).get(f"/widget/deployments/{deployment}")


def start_chat(centre, deployment, **details):
    return Api(centre.url, origin=centre.origin).request("POST", f"/widget/deployments/{deployment}/sessions", details)


def own_line(centre, queue, name="Own"):
    schedule = centre.create("schedules", "Always", timeZone="UTC", openings=[ALWAYS])
    return centre.create("service-lines", name, division=centre.division, queue=queue, schedule=schedule)


def test_a_line_with_its_own_hours_can_observe_the_shared_holidays(centre, people):
    line = own_line(centre, centre.queue())
    path, chat = f"/service-lines/{line}", {"mediaType": "chat", "serviceLine": line}
    opening = close_for_a_holiday(centre)
    centre.admin.post("/conversations", chat)
    page = people.signed_in(centre.user("Ada Novak", ["admin"]), f"/admin{path}")

    page.get_by_label("Close on the organization's holidays").check()
    save(page)

    refused(centre.admin.request("POST", "/conversations", chat), 409)
    assert datetime.fromisoformat(centre.admin.get(f"{path}/openings")["items"][0]["start"]) == opening
    refused(centre.admin.request("DELETE", f"/service-lines/{ORGANIZATION}"), 409)
    set_hours(centre, ALWAYS)
    centre.admin.post("/conversations", chat)
    assert centre.admin.get(path)["specialDays"] == []
    centre.admin.delete(path)


def test_a_closed_widget_says_when_it_opens_and_then_takes_chats(stack, centre, people):
    deployment = centre.deployment(centre.queue())
    until(lambda: settings(centre, deployment)["open"], "an open widget")
    opening = close_for_a_holiday(centre)

    until(lambda: not settings(centre, deployment)["open"], "a closed widget")
    assert datetime.fromisoformat(settings(centre, deployment)["opensAt"]) == opening
    assert refused(start_chat(centre, deployment), 409)["detail"] == CLOSED
    widget = WidgetPage(people.visitor(deployment)).open()
    expect(widget.notice).to_contain_text(f"{CLOSED}\nWe open again")
    expect(widget.composer).to_be_hidden()
    assert_accessible(widget.page)

    stack.advance(hours=48)
    centre.busy_agent(centre.queue())
    widget.page.reload()
    expect(widget.composer).to_be_visible()
    expect(widget.notice).to_be_empty()


def test_a_widget_with_its_own_hours_or_none_ignores_the_organization(centre):
    queue = centre.queue()
    line = own_line(centre, queue)
    plain = centre.create("service-lines", "Plain", division=centre.division, queue=queue)
    topics = [{"id": "urgent", "label": "Urgent", "serviceLine": line}, {"id": "help", "label": "Help", "queue": queue}]
    deployments = {
        "inherits": centre.deployment(queue),
        "line without hours": centre.deployment(queue, "Plain", hoursServiceLine=plain),
        "own hours": centre.deployment(queue, "Own", hoursServiceLine=line),
        "always": centre.deployment(queue, "Always", alwaysOpen=True),
        "one open topic": centre.deployment(queue, "Topics", topics=topics),
    }
    close_for_a_holiday(centre)

    def open_ones():
        return {name for name, id in deployments.items() if settings(centre, id)["open"]}

    until_equal(open_ones, {"own hours", "always", "one open topic"})
    assert start_chat(centre, deployments["one open topic"], topic="urgent").status_code == 201
    refused(start_chat(centre, deployments["one open topic"], topic="help"), 409)
    assert settings(centre, deployments["inherits"])["showsClosed"]
    assert "showsClosed" not in settings(centre, deployments["line without hours"])


def test_the_next_opening_passes_a_weekend_and_is_unknown_in_an_emergency(centre):
    opening = close_for_a_holiday(centre)
    later = opening + timedelta(days=3, hours=9)
    weekly = {"start": f"{later:%Y-%m-%dT%H:%M}", "end": f"{later:%Y-%m-%d}T17:00", "recurrence": "FREQ=WEEKLY"}
    holidays = centre.admin.get(f"/service-lines/{ORGANIZATION}")["specialDays"]
    set_hours(centre, weekly, *holidays)

    status = centre.admin.get("/opening-status")
    assert (status["state"], status["holiday"]) == ("specialDay", "Founders' Day")
    assert datetime.fromisoformat(status["opensAt"]) == later
    assert centre.admin.get("/opening-status", alwaysOpen="true") == {"state": "open"}
    refused(centre.admin.request("GET", "/opening-status?serviceLine=missing"), 404)

    set_hours(centre, ALWAYS, emergency={"active": True, "action": {"kind": "message", "text": "Storm"}})
    assert centre.admin.get("/opening-status") == {
        "state": "emergency",
        "serviceLine": ORGANIZATION,
        "message": "Storm",
    }


def test_an_email_on_a_holiday_gets_the_closed_message_and_waits(stack, centre):
    queue = centre.queue()
    ann = ChannelAgent(centre, queue)
    close_for_a_holiday(centre)
    with Mail(centre, "Support") as mail:
        mail.connect(queue, routing={"closedMessage": "Back soon."})
        maria = mail.new_customer()
        mail.write(maria, "My tent leaks")

        [conversation] = centre.conversations(queue, 1)
        until_equal(lambda: [text for _, text in centre.transcript(conversation)], ["My tent leaks", "Back soon."])
        assert centre.offers_made(conversation) == []
        set_hours(centre, ALWAYS)
        stack.advance(seconds=61)
        assert ann.accept() == conversation


def test_the_hours_step_follows_the_organization_without_a_line(centre):
    queue = centre.queue()
    hours = step("hours", "hours", next="agent", closed="agent", holiday="agent", failure="agent")
    flow = publish_flow(centre, hours, step("agent", "transfer", queue=queue))

    def exit_taken():
        caller = Caller(centre, flow, queue, mediaType="chat")
        caller.ended()
        return caller.exits()["hours"]

    assert exit_taken() == "next"
    close_for_a_holiday(centre)
    assert exit_taken() == "holiday"


def test_a_campaign_waits_for_the_opening_unless_it_has_its_own_times(centre, outbound):
    close_for_a_holiday(centre)
    with Twilio(centre) as sms:
        sms.connect(centre.queue())
        contacts = outbound.contact_list([{"phone": sms.new_customer()}])
        own = {"times": outbound.callable_times("00:00", "24:00")}
        inherits, *others = (
            outbound.messaging(contacts, sms, "Hello", name=name, schedule=schedule)
            for name, schedule in {"Inherits": {}, "Own": own, "Always": {"alwaysOpen": True}}.items()
        )

        until_equal(lambda: [each.status()["isScheduled"] for each in (inherits, *others)], [False, True, True])
        inherits.start()
        until_equal(lambda: inherits.status()["contacts"]["states"].get("ready"), 1)
        assert inherits.attempts() == []
        set_hours(centre, ALWAYS)
        inherits.wait_complete()
        assert len(inherits.attempts()) == 1


def create(api, queue, media="chat", **fields):
    return api.request("POST", "/conversations", {"mediaType": media, "queue": queue, **fields})


def test_api_clients_follow_the_hours_only_once_an_administrator_says_so(centre):
    queue = centre.queue()
    close_for_a_holiday(centre)
    assert create(centre.integration, queue).status_code == 201
    assert "Founders' Day" in refused(create(centre.integration, queue, serviceLine=ORGANIZATION), 409)["detail"]

    path = f"/service-lines/{ORGANIZATION}"
    line = {name: value for name, value in centre.admin.get(path).items() if name != "id"}
    centre.admin.put(path, line | {"appliesToClients": True})

    assert "Founders' Day" in refused(create(centre.integration, queue), 409)["detail"]
    assert pointers(create(centre.integration, "missing")) == ["/queue"]
    rows = centre.admin.get("/statistics", queue=queue, groupBy="serviceLine")["items"]
    assert [(row["serviceLine"], row["turnedAway"]) for row in rows] == [(ORGANIZATION, 2)]
    other = centre.queue("Mail")
    bob = centre.agent("Bob", other)
    centre.connect(bob)
    bob.go_on_queue()
    email = create(centre.integration, other, "email").json()["id"]
    assert centre.admin.get(f"/conversations/{email}/explanation")["nextChangeAt"]
    assert start_chat(centre, centre.deployment(queue, alwaysOpen=True)).is_success
    assert centre.offers_made(email) == []
    set_hours(centre, ALWAYS, appliesToClients=True)
    assert centre.accept(bob) == email
    assert create(centre.integration, queue).status_code == 201


def test_only_the_organizations_line_has_no_queue(centre):
    queue = centre.queue("Spare")
    set_hours(centre, ALWAYS, queue=queue)
    set_hours(centre, ALWAYS)
    centre.admin.delete(f"/queues/{queue}")

    assert "queue" not in centre.admin.post(f"/service-lines/{ORGANIZATION}/evaluate", {})
    body = {"mediaType": "chat", "serviceLine": ORGANIZATION}
    assert pointers(centre.integration.request("POST", "/conversations", body)) == ["/queue"]
    line = {"name": "Help", "queue": "", "appliesToClients": True}
    assert pointers(centre.admin.request("PUT", "/service-lines/help", line)) == ["/appliesToClients", "/queue"]
