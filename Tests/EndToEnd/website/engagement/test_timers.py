"""The end of a visit, expiry, and leads while the CRM fails."""

import pytest

from support.api import refused
from support.json_server import Reply
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


def test_visits_expire_and_leave_their_counts_and_a_customers_journey(stack, centre, engagement, records):
    engagement.track(keepDays=1)
    action_map, email = engagement.action_map(), centre.email("maria")
    engagement.visitor().view("/cart")
    known = engagement.visitor()
    known.view("/tents")
    known.identify(email)
    record, customer, visits = records.anonymous(), records.customer(email), engagement.visits()
    until_equal(lambda: records.pages(customer), ["/tents"])
    stack.advance(hours=20)
    assert [engagement.detail(visit)["visit"]["page"] for visit in visits] == ["/tents", "/cart"]

    stack.advance(hours=7)

    until_equal(lambda: records.exists(record), False)
    for visit in visits:
        refused(centre.admin.request("GET", f"/site-visits/{visit['id']}"), 404)
    assert records.pages(customer) == ["/tents"]
    assert engagement.funnel(action_map)["qualified"] == 1
    known.view("/")
    assert [(visit["number"], visit.get("email")) for visit in engagement.visits()] == [(1, None)]


def send_lead(engagement, data_action):
    inputs = [{"input": "contactId", "source": "email"}, {"input": "subject", "source": "actionMap"}]
    action_map = engagement.action_map("Quote", "lead", dataAction=data_action, inputs=inputs)
    visitor = engagement.visitor()
    visitor.view("/cart")
    visitor.identify(engagement.centre.email("maria"))
    return action_map, visitor


@pytest.mark.parametrize(("status", "is_safe_to_repeat"), [(429, False), (500, True)])
def test_a_lead_is_sent_again_if_that_cannot_double_it(stack, centre, engagement, crm, status, is_safe_to_repeat):
    crm.replies = [Reply({"error": "later"}, status)] * 2
    action_map, _ = send_lead(engagement, crm.case_action(safeToRepeat=is_safe_to_repeat, retries=0))

    def is_sent():
        stack.advance(seconds=2)
        return engagement.funnel(action_map)["engaged"]

    until(is_sent, "the lead to be sent")

    assert [(case["contactId"], case["subject"]) for case in crm.cases] == [(centre.email("maria"), "Quote")]
    assert len(crm.requests) == 3


def test_a_lead_that_may_have_arrived_raises_an_alert_and_is_not_repeated(stack, centre, engagement, crm):
    crm.fault = "error"
    action_map, visitor = send_lead(engagement, crm.case_action())
    link = f"/engagement/visits/{engagement.visits()[0]['id']}"

    def titles():
        alerts = centre.admin.get("/alerts", state="open", limit=500)["items"]
        return [alert["title"] for alert in alerts if alert.get("link") == link]

    until_equal(titles, ["A lead of Quote may be missing from the CRM"])
    crm.fault = None
    stack.advance(minutes=10)
    visitor.identify(centre.email("maria"))
    later = engagement.visitor()
    later.view("/cart")
    later.identify(centre.email("omar"))

    until_equal(lambda: engagement.funnel(action_map)["engaged"], 1)
    assert [case["contactId"] for case in crm.cases] == [centre.email("omar")]
