"""A visitor who submits a customer's address gets that customer's route only by choice."""

import pytest

from support.engagement import condition, on
from support.flow_runs import publish_flow, step
from support.known_customer import Zoe
from support.waiting import until

by_choice = pytest.mark.parametrize("choice", [{}, {"routeByClaim": True}])


@by_choice
def test_a_route_reads_a_claimed_segment_only_by_choice(centre, engagement, choice):
    zoe, gold = Zoe(centre), centre.queue("Gold")
    bot = publish_flow(centre, step("ask", "ask", text="Yes?", saveAs="text", invalid="end"), step("end", "end"))
    routes = [{"conditions": [condition("customer.segment", "gold")], "queue": gold}]
    engagement.action_map("Help", "bot", flow=bot, routes=routes, **choice)
    visitor = engagement.visitor()
    visitor.identify(zoe.email)
    offer = until(lambda: visitor.view("/cart").get("offer"), "the offer")

    chat = centre.visitor(engagement.deployment, visit=offer["visit"]).say("Hello")

    assert centre.conversation(chat)["queue"] == (gold if choice else engagement.queue)


@by_choice
def test_a_visits_flow_reads_a_claimed_record_only_by_choice(centre, engagement, crm, choice):
    zoe = Zoe(centre)
    inputs = {"contactId": "{{visitor.email}}", "subject": "[{{customer.segment}}]"}
    flow = engagement.flow(step("case", "dataAction", action=crm.case_action(), inputs=inputs, failure="done"))
    engagement.action_map("Follow up", "flow", flow=flow, trigger={"events": [on("pageView", path="/cart")]}, **choice)
    visitor = engagement.visitor()
    visitor.identify(zoe.email)

    visitor.view("/cart")

    engagement.flow_runs(1)
    assert [case["subject"] for case in crm.cases] == ["[gold]" if choice else "[]"]
