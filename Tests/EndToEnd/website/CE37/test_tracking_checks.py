"""The acceptance checks of CE37 about identity, leads, consent and bad input."""

import json
import threading
from concurrent.futures import ThreadPoolExecutor

from support.api import refused
from support.engagement import TrackedVisitor, event, view
from support.waiting import until, until_equal


def test_CE37_check_2_a_submitted_address_joins_two_devices_and_a_typed_one_is_not_captured(shop, engagement, centre):
    email, typed = centre.email("robin"), centre.email("undecided")
    for first_page in ["/tents", "/returns"]:
        shop.browser().view(first_page).subscribe(email)
    undecided = shop.browser().view("/cart")
    undecided.page.get_by_label("Your address").fill(typed)
    undecided.page.get_by_role("link", name="Tents").click()
    undecided.page.wait_for_url("**/tents")
    undecided.view("/")

    customer = shop.customer(email)
    until_equal(lambda: shop.journey_pages(customer), ["/returns", "/tents", "/thanks", "/thanks"])
    assert [found["id"] for found in centre.admin.get("/customers", email=email)["items"]] == [customer]
    visits = engagement.visits()
    assert sorted(visit.get("customer") or "" for visit in visits) == ["", customer, customer]
    assert undecided.requests and typed not in json.dumps([undecided.requests, *map(engagement.detail, visits)])
    assert centre.admin.get("/customers", email=typed)["items"] == []


def test_CE37_check_11_the_crm_has_one_lead_for_each_visitor(engagement, crm, centre):
    inputs = [{"input": "contactId", "source": "email"}, {"input": "subject", "source": "name"}]
    lead = engagement.action_map("Lead", "lead", dataAction=crm.case_action(), inputs=inputs)
    robin, robins_phone, anonymous, uninterested, kim = (engagement.visitor() for _ in range(5))
    as_robin = event("identify", email=centre.email("robin"), name="Robin")

    robin.send(as_robin, view("/cart"))
    robin.send(view("/"), view("/cart"), as_robin)
    robins_phone.send(as_robin, view("/cart"))
    anonymous.view("/cart")
    uninterested.identify(centre.email("sam"))
    kim.view("/cart")
    kim.identify(centre.email("kim"), "Kim")

    until_equal(lambda: engagement.funnel(lead)["engaged"], 2)
    leads = sorted((case["contactId"], case["subject"]) for case in crm.cases)
    assert leads == [(centre.email("kim"), "Kim"), (centre.email("robin"), "Robin")]


def test_CE37_check_12_nothing_is_stored_without_consent_and_erasure_removes_the_journey(shop, engagement, centre):
    email = centre.email("robin")
    visitor = shop.browser(consents=False).go("/tents")
    page = visitor.page
    page.evaluate("TandemTracking.track('addToCart')")
    visitor.subscribe(centre.email("early"))
    visitor.go("/cart")
    refused(engagement.visitor(consent=False).request(view("/")), 403, "consent-required")

    assert visitor.requests == [] and engagement.visits() == []
    assert page.context.storage_state() == {"cookies": [], "origins": []}
    assert page.evaluate("sessionStorage.length") == 0

    page.evaluate("email => { TandemTracking.consent(true); TandemTracking.identify({email}) }", email)
    customer = shop.customer(email)
    until_equal(lambda: shop.journey_pages(customer), ["/cart"])
    [visit] = engagement.visits()
    assert [type for type, _ in shop.events(visit)] == ["pageView", "identify"]
    [record] = centre.admin.get(f"/customers/{customer}")["merged"]

    assert page.evaluate("TandemTracking.forget()") is True

    assert page.context.cookies() == [] and engagement.visits() == []
    refused(centre.admin.request("GET", f"/site-visits/{visit['id']}"), 404)
    until_equal(lambda: shop.journey_pages(customer), [])
    until(lambda: centre.admin.request("GET", f"/customers/{record}/journey").status_code == 404, "the erasure")


def test_CE37_check_13_huge_events_and_unknown_sites_are_refused_while_others_are_served(engagement, centre):
    huge, lost, ordinary = engagement.visitor(), TrackedVisitor(centre, "no-such-site"), engagement.visitor()
    has_begun, is_done = threading.Event(), threading.Event()

    def misbehave():
        while not is_done.is_set():
            try:
                refused(huge.request(event("note", text="x" * 2**20)), 413, "content-too-large")
                refused(lost.request(view("/")), 404)
            finally:
                has_begun.set()

    with ThreadPoolExecutor(1) as pool:
        refusals = pool.submit(misbehave)
        has_begun.wait()
        statuses = [ordinary.request(view(f"/page-{number}")).status_code for number in range(3)]
        is_done.set()
        refusals.result()

    assert statuses == [200] * 3
    assert [visit["pageViews"] for visit in engagement.visits()] == [3]
