"""Another system's record of a person is told only to someone who has proved to be that person."""

import pytest

from support.flow_runs import Caller, Chatter, Customer, new_phone, publish_flow, step
from support.queue_flows import choose_flows, waiting_flow
from support.signed_identity import SIGNING, sign
from support.waiting import until

END = step("end", "end")
TELL = step("tell", "say", text="Level [{{crm.level}}]")
ASK = step("ask", "ask", text="Your address?", saveAs="typed", invalid="end")


@pytest.fixture
def ada(centre, crm):
    return crm.add_contact("Ada Lovelace", phone=new_phone(), email=centre.email("ada"), account="4711", level="Gold")


def find(crm, choice=None, **inputs):
    return step("find", "dataAction", action=crm.find_action(), inputs=inputs, saveAs="crm", failure="end") | (
        choice or {}
    )


def signed_in(centre, flow, user):
    deployment = centre.deployment(centre.queue(), flow=flow, **SIGNING)
    visitor = centre.visitor(deployment, identity=sign(centre, user))
    return visitor, Customer(centre, visitor.say("Hi"))


@pytest.mark.parametrize("arrive", [Chatter, Caller])
@pytest.mark.parametrize(("choice", "told"), [({}, "Level []"), ({"tellWithoutProof": True}, "Level [Gold]")])
def test_a_lookup_by_a_claim_routes_and_is_told_only_by_choice(centre, crm, ada, arrive, choice, told):
    search = find(crm, choice, phone="{{customer.phone}}", email="{{customer.email}}")
    route = step("route", "transfer", queue=centre.queue(), priority="{{crm.level == 'Gold' ? 7 : 1}}")

    customer = arrive(centre, publish_flow(centre, search, TELL, route, END), centre.queue(), ada)

    assert (customer.ended()["priority"], customer.heard()) == (7, [told])


@pytest.mark.parametrize(("user", "told"), [("ada", "Level [Gold]"), ("eve", "Level []")])
def test_a_sign_in_proves_only_its_own_address(centre, crm, ada, user, told):
    visitor, chat = signed_in(centre, publish_flow(centre, ASK, find(crm, email="{{typed}}"), TELL, END), user)

    chat.question()
    visitor.say(ada["email"])

    chat.ended("completed")
    assert chat.heard() == ["Your address?", told]


def test_a_result_stays_withheld_through_further_lookups_and_an_identify_step(centre, crm, ada):
    again = find(crm, account="{{crm.level == 'Gold' ? '4711' : ''}}") | {"id": "again", "saveAs": "other"}
    identify = step("who", "identify", externalId="{{other.id + customer.email}}", failure="end")
    tell = step("tell", "say", text="[{{other.name}}][{{customer.externalId}}]")
    flow = publish_flow(centre, find(crm, email="{{customer.email}}"), again, identify, tell, END)

    chat = Chatter(centre, flow, centre.queue(), ada)

    chat.ended("completed")
    assert chat.heard() == ["[][]"]


def test_a_later_proof_releases_the_result(centre, crm, ada):
    prove = step("prove", "identify", email="{{typed}}", verified=True, failure="end")
    flow = publish_flow(centre, ASK, find(crm, email="{{typed}}"), TELL, prove, TELL | {"id": "again"}, END)
    chat = Chatter(centre, flow, centre.queue())

    chat.answer(ada["email"])

    chat.ended("completed")
    assert chat.heard() == ["Your address?", "Level []", "Level [Gold]"]


def test_a_flow_in_the_queue_does_not_tell_what_the_first_flow_has_withheld(centre, crm, ada):
    queue = centre.queue()
    tell = step("tell", "say", text="[{{conversation.attributes.tier}}][{{conversation.attributes.desk}}]")
    choose_flows(centre, queue, waitingFlow=waiting_flow(centre, tell, END))
    keep = step("keep", "set", attributes={"tier": "{{crm.level}}", "desk": "North"})
    flow = publish_flow(centre, find(crm, email="{{customer.email}}"), keep, step("go", "transfer", queue=queue), END)

    chat = Chatter(centre, flow, queue, ada)

    assert until(chat.heard, "the queue's message") == ["[][North]"]
    assert centre.conversation(chat.conversation)["attributes"]["tier"] == "Gold"
