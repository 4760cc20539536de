"""Events that a browser retains for a later visit, and their arrival."""

from datetime import datetime, timedelta

import pytest

from support.api import refused
from support.engagement import event, view
from support.erasure import wait_for_erasure
from support.relay import Relay
from support.tracked_shop import TrackedShop
from support.waiting import until_equal

DAY = 86_400_000


def pages(shop, engagement):
    """Returns the events of each visit, the oldest first."""
    visits = sorted(engagement.visits(), key=lambda visit: visit["number"])
    return [[fields.get("path", type) for type, fields in shop.events(visit) if type != "idle"] for visit in visits]


@pytest.fixture
def relay(stack):
    with Relay(int(stack.url.rpartition(":")[2])) as relay:
        yield relay


@pytest.fixture
def shop(engagement, people, site, relay):
    engagement.track(idleSeconds=3600)
    return TrackedShop(engagement, people, site, relay.url)


def test_undelivered_events_arrive_as_their_own_visit_when_the_visitor_returns(shop, engagement, relay):
    first = shop.browser(consents=False).go("/?utm_source=newsletter")
    relay.cut()
    first.page.evaluate("TandemTracking.consent(true); TandemTracking.track('purchase')")
    until_equal(first.saved_events, ["pageView", "purchase"])
    state = first.page.context.storage_state()
    first.page.context.close()
    relay.restore()

    later = shop.browser(consents=False, storage_state=state)
    later.page.clock.set_system_time(datetime.now() + timedelta(hours=5))
    later.go("/tents")
    assert later.requests == []
    later.page.evaluate("TandemTracking.consent(true)")

    until_equal(lambda: pages(shop, engagement), [["/", "purchase"], ["/tents"]])
    assert [visit["attributes"].get("utmSource") for visit in engagement.visits()] == [None, "newsletter"]
    until_equal(later.saved_events, [])


def test_events_that_left_with_the_page_are_saved_and_count_once(shop, engagement):
    first = shop.browser().view("/")
    other = first.new_tab().view("/tents")
    first.page.evaluate("TandemTracking.track('leave'); dispatchEvent(new Event('pagehide'))")
    until_equal(lambda: pages(shop, engagement), [["/", "/tents", "leave"]])
    until_equal(other.saved_events, ["leave"])
    steps = [f"step{number}" for number in range(5)]
    for step in steps:
        other.track(step)

    other.view("/cart")

    assert pages(shop, engagement) == [["/", "/tents", "leave", *steps, "/cart"]]
    assert other.saved_events() == []


@pytest.mark.parametrize("call", ["consent(false)", "reset()"])
def test_saved_events_end_with_their_visitor(shop, relay, call):
    visitor = shop.browser().view("/")
    relay.cut()
    visitor.page.evaluate("TandemTracking.identify({email: 'robin@shop.example'})")
    until_equal(visitor.saved_events, ["identify"])

    visitor.page.evaluate(f"TandemTracking.{call}; dispatchEvent(new Event('pagehide'))")

    assert "identify" not in visitor.saved_events()


def test_a_repetition_is_recognized_in_a_later_visit(shop, engagement):
    visitor = engagement.visitor()
    body = visitor.body(view("/"), ageMilliseconds=DAY // 2)
    visitor.api.post(f"{visitor.path}/events", body)
    visitor.view("/tents")

    visitor.api.post(f"{visitor.path}/events", body)

    assert pages(shop, engagement) == [["/"], ["/tents"]]
    refused(visitor.request(view("/"), ageMilliseconds=8 * DAY), 422)


def test_events_from_before_an_erasure_are_refused(stack, centre, shop, engagement):
    laptop, phone, email = engagement.visitor(), engagement.visitor(), centre.email("robin")
    laptop.identify(email)
    wait_for_erasure(stack.admin, stack.admin.delete(f"/customers/{shop.customer(email)}"))

    refused(laptop.request(view("/cart"), ageMilliseconds=DAY // 2), 409)
    refused(phone.request(event("identify", email=email.upper()), ageMilliseconds=DAY // 2), 409)

    laptop.send(view("/tents"), ageMilliseconds=0)
    assert pages(shop, engagement) == [["/tents"]]
