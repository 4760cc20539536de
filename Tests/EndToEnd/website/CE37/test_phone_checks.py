"""CE37: a submitted phone number identifies a visitor."""

import json
import random

import pytest
from playwright.sync_api import expect

from support.engagement import condition, event, on, view
from support.waiting import until, until_equal


@pytest.fixture
def digits():
    """The digits of a new Berlin number, after the area code."""
    return f"9{random.randrange(10**7):07}"


def identified(engagement, count):
    """Waits until this many visits have joined a customer, and returns those."""

    def joined():
        visits = [visit for visit in engagement.visits() if visit.get("customer")]
        return visits if len(visits) == count else None

    return until(joined, f"{count} identified visits")


def test_CE37_check_15_a_submitted_phone_number_identifies_a_visitor(shop, engagement, centre, people, digits):
    engagement.track(identifyByPhone=True, country="DE")
    customer = centre.customer("Robin Known", phones=[f"+4930{digits}"])
    for first_page, written in [("/tents", f"(030) {digits[:4]} {digits[4:]}"), ("/returns", f"+49 (0)30-{digits}")]:
        visitor = shop.browser().view(first_page)
        visitor.ask_for_call(written)
    undecided = shop.browser().view("/cart")
    undecided.page.get_by_label("Phone").fill(f"030 {digits}")
    undecided.view("/")

    visits = identified(engagement, 2)
    assert {(visit["customer"], visit["phone"]) for visit in visits} == {(customer, f"+4930{digits}")}
    until_equal(lambda: shop.journey_pages(customer), ["/returns", "/tents", "/thanks", "/thanks"])
    assert digits not in json.dumps(undecided.requests) and "5555 5555" not in json.dumps(visitor.requests)
    page = people.signed_in(centre.user("Sue", ["supervisor"]), f"/engagement/visits/{visits[0]['id']}")
    expect(page.get_by_role("heading", level=1)).to_have_text(f"+4930{digits}")


def test_a_number_routes_by_its_customer_and_shows_the_visitor_nothing_of_them(engagement, centre, digits):
    engagement.track(identifyByPhone=True, country="DE")
    customer = centre.customer("Robin Known", phones=[f"+4930{digits}"], emails=[centre.email("robin")], segment="gold")
    gold = centre.queue("Gold")
    agent = centre.agent("Ann Lee", gold)
    centre.connect(agent)
    agent.go_on_queue()
    engagement.wait_until_staffed(gold)
    routes = [{"conditions": [condition("customer.segment", "gold")], "queue": gold}]
    engagement.action_map("Help", "chat", routes=routes, routeByClaim=True)
    stranger = engagement.visitor()

    stranger.send(event("identify", phone=f"030 {digits}", email=centre.email("stranger")))

    assert identified(engagement, 1)[0]["customer"] == customer
    offer = until(lambda: stranger.view("/cart").get("offer"), "the offer")
    assert (offer.get("name"), offer["email"]) == (None, centre.email("stranger"))
    assert centre.admin.get(f"/customers/{customer}")["emails"] == [centre.email("robin")]


def test_a_new_number_gets_a_customer_and_one_lead_and_is_erased_with_them(engagement, centre, crm, digits):
    engagement.track(identifyByPhone=True, country="DE")
    inputs = [{"input": "contactId", "source": "phone"}, {"input": "subject", "source": "name"}]
    trigger = {"events": [on("identify")]}
    lead = engagement.action_map("Lead", "lead", dataAction=crm.case_action(), inputs=inputs, trigger=trigger)
    visitor = engagement.visitor()

    visitor.send(event("identify", phone=f"030/{digits}", name="Kim"))
    [visit] = identified(engagement, 1)
    visitor.send(event("identify", phone="+49 89 1234567", name="Another person"))
    visitor.send(event("identify", email=centre.email("kim")))

    until_equal(lambda: engagement.funnel(lead)["engaged"], 1)
    assert [(case["contactId"], case["subject"]) for case in crm.cases] == [(f"+4930{digits}", "Kim")]
    assert [(each["name"], each["phone"]) for each in engagement.visits()] == [("Kim", f"+4930{digits}")]
    assert centre.admin.get(f"/customers/{visit['customer']}")["phones"] == [f"+4930{digits}"]
    centre.admin.delete(f"/customers/{visit['customer']}")
    until_equal(engagement.visits, [])


def test_a_doubtful_number_identifies_no_one_and_loses_no_event(engagement, digits):
    assert "identifyByPhone is off" in engagement.visitor().send(event("identify", phone=f"+4930{digits}"))["warning"]
    engagement.track("Outlet", identifyByPhone=True, country="DE")

    for text in ["12", "call me", f"030 {digits} ext. 4", "5555 5555 5555 4444"]:
        receipt = engagement.visitor().send(view("/"), event("identify", phone=text))
        assert receipt["warning"].startswith("The phone number was ignored. It ")

    assert [(visit["pageViews"], visit.get("phone")) for visit in engagement.visits()] == [(1, None)] * 4


def submit(visitor, *fields):
    """Submits a form whose inputs have these attributes, and stays on the page."""
    visitor.page.evaluate(
        """(fields) => {
          const form = document.body.appendChild(document.createElement("form"));
          for (const attributes of fields) {
            const field = form.appendChild(document.createElement("input"));
            for (const [name, value] of Object.entries(attributes)) field.setAttribute(name, value);
          }
          form.onsubmit = (event) => event.preventDefault();
          form.requestSubmit();
        }""",
        fields,
    )


def tel(value, autocomplete="on", **attributes):
    return {"type": "tel", "value": value, "autocomplete": autocomplete, **attributes}


@pytest.mark.parametrize(
    ("fields", "number"),
    [
        ([tel("06 12 34 56 78"), {"type": "hidden", "value": "+33612345678"}], "+33612345678"),
        ([{"autocomplete": "tel-country-code", "value": "+33"}, tel("06 12 34 56 79", "tel-national")], "+33612345679"),
        ([tel("030", "tel-area-code"), tel("9018201", "tel-local")], "+49309018201"),
        ([tel(""), tel("030 9018202"), {"type": "hidden", "value": "+33612345678"}], "+49309018202"),
        ([tel("10115", name="zip"), tel("030 9018203")], "+49309018203"),
        ([tel("\u202a+49 30 \uff19\uff10\uff11\uff18\u2011204\u202c")], "+49309018204"),
        ([tel("491725555555")], "+491725555555"),
    ],
    ids=["country picker", "country field", "area field", "empty field", "postcode", "pasted", "without plus"],
)
def test_a_form_gives_the_whole_number(shop, engagement, fields, number):
    engagement.track(identifyByPhone=True, country="DE")
    submit(shop.browser().view("/"), *fields)
    assert identified(engagement, 1)[0]["phone"] == number
