"""Repeated requests, floods, control groups and a visitor's erasure."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import count_until_limited, refused
from support.engagement import event, view
from support.waiting import until_equal


def test_a_repeated_request_is_stored_once(engagement, records):
    engagement.action_map()
    visitor = engagement.visitor()
    body = visitor.body(view("/"), view("/cart"))

    with ThreadPoolExecutor(4) as pool:
        receipts = list(pool.map(lambda _: visitor.api.post(f"{visitor.path}/events", body), range(4)))
    visitor.view("/last")
    visitor.api.post(f"{visitor.path}/events", body)

    assert [receipt["offer"]["title"] for receipt in receipts] == ["Help"] * 4
    assert [visit["pageViews"] for visit in engagement.visits()] == [3]
    record = records.anonymous()
    until_equal(lambda: records.pages(record), ["/", "/cart", "/last"])


def test_a_flood_on_one_site_does_not_refuse_another(engagement):
    engagement.track("Flooded", eventsPerSecond=1)
    flooder, events = engagement.visitor(), [view("/")] * 10

    accepted = count_until_limited(lambda: engagement.visitor().request(*events), 200, at_most=50)

    assert accepted >= 2 and [visit["pageViews"] for visit in engagement.visits()] == [10] * accepted
    refused(flooder.request(*events), 429, "rate-limited")
    engagement.track("Quiet")
    neighbour = engagement.visitor(flooder.secret)
    neighbour.api = flooder.api
    assert neighbour.request(*events).is_success


def test_a_flood_from_one_visitor_does_not_refuse_another_at_the_same_address(engagement):
    flooder, neighbour = engagement.visitor(), engagement.visitor()
    neighbour.api = flooder.api

    assert count_until_limited(lambda: flooder.request(*[view("/")] * 20), 200, at_most=30) >= 6

    assert neighbour.request(view("/")).is_success


def test_the_control_group_gets_no_offer_and_shows_what_offers_add(engagement):
    action_map = engagement.action_map(goal=engagement.outcome(), controlPercent=30)

    def play(number):
        visitor = engagement.visitor()
        is_offered = "offer" in visitor.view("/cart")
        # The group is the visitor's, and is not drawn again for each page.
        assert ("offer" in visitor.view("/", "/cart")) == is_offered
        buys = number % 10 < (7 if is_offered else 1)
        visitor.send(event("purchase") if buys else event("exitIntent"))
        return is_offered, buys

    with ThreadPoolExecutor(20) as pool:
        results = list(pool.map(play, range(200)))

    offered, control = ([buys for is_offered, buys in results if is_offered == side] for side in (True, False))
    funnel = engagement.funnel(action_map)
    # Five standard deviations around 60.
    assert 28 <= len(control) <= 92
    assert (funnel["qualified"], funnel["converted"]) == (len(offered), sum(offered))
    assert (funnel["control"], funnel["controlConverted"]) == (len(control), sum(control))
    effect = funnel["effect"]
    assert effect["difference"] == pytest.approx(sum(offered) / len(offered) - sum(control) / len(control))
    assert 0 < effect["low"] < effect["difference"] < effect["high"] < 1


def test_a_visitors_erasure_leaves_the_customer_and_their_other_browser(engagement, centre, records):
    email = centre.email("maria")
    customer = centre.customer("Maria Rossi", emails=[email])
    centre.integration.post(f"/customers/{customer}/journey", {"type": "order.placed"})
    until_equal(lambda: len(centre.admin.get("/customers", email=email)["items"]), 1)
    own, stranger = engagement.visitor(), engagement.visitor()
    for visitor, page in ((own, "/own"), (stranger, "/strange")):
        visitor.view(page)
        visitor.identify(email, "Someone Else")
    until_equal(lambda: records.pages(customer), ["/own", "/strange"])
    merged = centre.admin.get(f"/customers/{customer}")["merged"]

    stranger.forget()

    until_equal(lambda: sorted(map(records.exists, merged)), [False, True])
    assert records.pages(customer) == ["/own"] and records.journey(customer)[0]["type"] == "order.placed"
    assert [centre.admin.get(f"/customers/{customer}")[key] for key in ("name", "emails")] == ["Maria Rossi", [email]]
    assert [visit["page"] for visit in engagement.visits()] == ["/own"]


def test_an_erasure_can_be_limited_to_a_record_that_is_not_merged(centre, records):
    customer, duplicate, single = map(centre.customer, ["Maria", "M. Rossi", "Omar"])
    centre.admin.post(f"/customers/{customer}/merge", {"customer": duplicate})

    for merged in (customer, duplicate):
        refused(centre.admin.request("DELETE", f"/customers/{merged}?merged=false"), 409)
    centre.admin.delete(f"/customers/{single}?merged=false")

    until_equal(lambda: list(map(records.exists, (customer, duplicate, single))), [True, True, False])
