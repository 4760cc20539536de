"""An identifier that a person only claims proposes a customer to the agent, and gives nothing else."""

import pytest

from support.api import Api, refused
from support.flow_runs import Caller, Chatter, new_phone, publish_flow, step
from support.known_customer import Zoe
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until, until_equal

END = step("end", "end")


@pytest.fixture
def zoe(centre):
    return Zoe(centre)


def staff(centre, role="supervisor"):
    return centre.stack.api(role, divisions=[centre.division])


def typing(centre, email, **deployment):
    return centre.visitor(centre.deployment(centre.queue(), **deployment), email=email, name="Mallory")


def ready_agent(centre, queue):
    agent = centre.agent("Ann Lee", queue)
    centre.connect(agent)
    agent.go_on_queue()
    return agent


def link_of(conversation):
    return conversation.get("customerId"), conversation.get("customerUnverified", False)


@pytest.mark.parametrize("mode", ["chat", "messaging"])
def test_a_typed_address_opens_nothing_to_another_division(zoe, other_centre, mode):
    id = typing(other_centre, zoe.email, mode=mode).say("Hello")
    zoe.wait_for(id)
    path = f"/conversations/{id}"
    supervisor = staff(other_centre)
    supervisor.call("PATCH", path, {"attributes": {}})

    refused(supervisor.request("GET", zoe.path), 404)
    refused(supervisor.request("PATCH", zoe.path, {"name": "Changed"}), 404)
    assert supervisor.get("/customer-search", q=zoe.email)["items"] == []
    assert zoe.admin.get("/customer-records", ids=zoe.id)["items"][0]["contactDivisions"] == []
    agent = ready_agent(other_centre, other_centre.queue())
    [offer] = until(lambda: other_centre.offers(agent), "the offer")
    assert "customer" not in offer
    other_centre.accept(agent)
    for api in (supervisor, agent.api):
        refused(api.request("GET", f"{path}/customer"), 404)
        refused(api.request("PUT", f"{path}/customer", {"customer": zoe.id}), 404)
        assert api.get(f"{path}/journey")["items"] == []
    assert link_of(agent.api.delete(f"{path}/customer")) == (None, False)


def test_a_record_that_a_chat_created_stays_in_that_division(centre, other_centre):
    first = typing(centre, centre.email("new")).say("Hello")
    path = f"/customers/{centre.conversation(first)['customerId']}"
    staff(centre).call("PATCH", path, {"name": "New Customer"})

    typing(other_centre, centre.email("new")).say("Hello")

    refused(staff(other_centre).request("GET", path), 404)
    centre.admin.delete(f"/conversations/{first}/customer")
    until_equal(lambda: centre.admin.get(f"{path}/journey", conversation=first)["items"], [])
    refused(staff(other_centre).request("GET", path), 404)
    assert staff(centre).get(path)["name"] == "New Customer"


def test_a_widget_that_greets_typed_addresses_routes_by_the_record_and_leaves_its_values_out(zoe, centre):
    gold = [{"fact": "segment", "isOneOf": ["gold"]}]
    greeting = "Hello {{name}} from {{attributes.city|somewhere}}"
    centre.create("treatments", "Gold", queues=[centre.queue()], conditions=gold, priority=9, messageTemplate=greeting)
    visitor = typing(centre, zoe.email, greetVerifiedOnly=False)

    conversation = centre.conversation(visitor.say("Hi"))

    assert visitor.texts() == ["Hello Mallory from somewhere", "Hi"]
    assert (conversation["priority"], link_of(conversation)) == (9, (zoe.id, True))


def test_a_widget_withholds_the_greeting_that_would_reveal_a_segment(zoe, centre):
    gold = [{"fact": "segment", "isOneOf": ["gold"]}]
    centre.create("treatments", "Gold", queues=[centre.queue()], conditions=gold, priority=9, messageTemplate="Gold!")
    visitor = typing(centre, zoe.email, routeByClaim=True)

    conversation = centre.conversation(visitor.say("Hi"))

    assert (visitor.texts(), conversation["priority"]) == (["Hi"], 9)


@pytest.mark.parametrize(("order", "medium", "is_sent"), [(2, "chat", True), (0, "email", True), (0, "chat", False)])
def test_a_general_greeting_is_sent_unless_its_absence_would_reveal_a_segment(zoe, centre, order, medium, is_sent):
    queues, gold = [centre.queue()], [{"fact": "segment", "isOneOf": ["gold"]}]
    centre.create("treatments", "Gold", queues=queues, conditions=gold, order=order, mediaTypes=[medium])
    centre.create("treatments", "All", queues=queues, order=1, messageTemplate="Hello {{name}}")

    for email in (zoe.email, centre.email("stranger")):
        visitor = typing(centre, email, routeByClaim=True)
        visitor.say("Hi")
        assert visitor.texts() == (["Hello Mallory", "Hi"] if is_sent else ["Hi"])


def test_a_confirmed_link_gives_access_and_enters_the_export(zoe, other_centre):
    id = typing(other_centre, zoe.email).say("My secret")
    zoe.wait_for(id)
    assert [text for text in (id, "My secret", "Mallory") if text in zoe.export()] == []
    assert zoe.admin.get(f"{zoe.path}/report")["omitsUnverified"]
    assert "My secret" in zoe.export(unverified="true")

    confirmed = zoe.admin.put(f"/conversations/{id}/customer", {"customer": zoe.id})

    assert link_of(confirmed) == (zoe.id, False)
    assert "My secret" in zoe.export()
    until(lambda: staff(other_centre).get("/customer-search", q=zoe.email[:-1])["items"], "the search to find her")


def test_a_typed_address_that_matched_several_customers_stays_out_of_the_export(zoe, centre):
    twin = centre.customer("Twin", emails=[zoe.email])
    until_equal(lambda: len(centre.admin.get("/customers", email=zoe.email)["items"]), 2)
    typing(centre, zoe.email).say("My secret")

    centre.admin.post(f"{zoe.path}/merge", {"customer": twin})

    assert "My secret" not in zoe.export()
    until(lambda: "My secret" in zoe.export(unverified="true"), "the address to lead to the chat")


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_corrected_link_outlasts_later_messages_and_her_erasure(zoe, centre, is_replaced):
    visitor = typing(centre, zoe.email, mode="messaging")
    id = visitor.say("One")
    path = f"/conversations/{id}"
    right = centre.customer("Mallory") if is_replaced else None
    zoe.wait_for(id)

    if right:
        centre.admin.put(f"{path}/customer", {"customer": right})
    else:
        centre.admin.delete(f"{path}/customer")
    assert visitor.say("Two") == id
    centre.admin.post(f"{path}/end")
    centre.wait_for_state(id, "ended")
    assert visitor.say("Three") == id

    assert link_of(centre.conversation(id)) == (right, False)
    assert centre.conversation(id)["customer"] == {}
    until_equal(lambda: zoe.journey(id), [])
    until(lambda: id not in zoe.export(unverified="true"), "the applications to follow the correction")
    zoe.erase(centre.admin)
    assert visitor.texts() == ["One", "Two", "Three"]


def test_linking_again_shows_each_event_once(zoe, centre):
    id = typing(centre, zoe.email).say("Hello")

    centre.admin.delete(f"/conversations/{id}/customer")
    centre.admin.put(f"/conversations/{id}/customer", {"customer": zoe.id})

    until_equal(lambda: zoe.journey(id), ["customerConfirmedEvent", "acdStartEvent", "customerStartEvent"])


def test_a_verified_link_is_not_undone_under_a_legal_hold(zoe, centre):
    chat = centre.chat()
    path = f"{chat.path}/customer"
    chat.agent.api.put(path, {"customer": zoe.id})
    centre.admin.put(f"{zoe.path}/legal-hold", {"reason": "Case 17"})

    refused(chat.agent.api.request("DELETE", path), 409)
    refused(chat.agent.api.request("PUT", path, {"customer": centre.customer("Other")}), 409)
    refused(staff(centre).request("DELETE", path), 409)
    centre.admin.delete(f"{zoe.path}/legal-hold")
    assert link_of(staff(centre).delete(path)) == (None, False)


def test_a_claim_in_another_division_does_not_block_her_erasure(zoe, centre, other_centre):
    id = typing(other_centre, zoe.email).say("Hello")
    zoe.wait_for(id)
    centre.admin.post(f"/conversations/{id}/end")

    zoe.erase(staff(centre, "compliance"))

    assert centre.conversation(id)["identification"] == "forgotten"


def test_a_follow_up_and_a_second_medium_inherit_the_mark(zoe, other_centre):
    queue = other_centre.queue(callback={"enabled": True})
    agent = ready_agent(other_centre, queue)
    other_centre.visitor(other_centre.deployment(queue), email=zoe.email).say("Hello")
    path = f"/conversations/{other_centre.accept(agent)}"

    callback = agent.api.post(f"{path}/follow-up", {"number": new_phone()})
    agent.api.post(f"{path}/interactions", {"mediaType": "email"})

    [added] = agent.api.get(path)["addedInteractions"]
    zoe.wait_for(added)
    refused(staff(other_centre).request("GET", zoe.path), 404)
    assert link_of(callback) == link_of(other_centre.conversation(added)) == (zoe.id, True)
    agent.api.delete(f"{path}/customer")
    until_equal(lambda: link_of(other_centre.conversation(added)), (None, False))


def test_a_flow_gets_nothing_of_the_record_for_a_typed_address(zoe, centre):
    say = step("say", "say", text="{{customer.segment}}/{{customer.name}}/{{customer.phone}}")
    chat = Chatter(centre, publish_flow(centre, say, END), centre.queue(), {"email": zoe.email})

    chat.ended("completed")

    assert chat.heard() == ["//"]


@pytest.mark.parametrize("fields", [{}, {"verified": True}])
def test_a_flow_identifies_as_verified_only_if_its_step_says_so(zoe, centre, fields):
    identify = step("who", "identify", phone=zoe.phone, failure="end", **fields)
    say = step("say", "say", text="{{customer.verified}}")
    call = Caller(centre, publish_flow(centre, identify, say, END), centre.queue())

    assert link_of(call.ended("completed")) == (zoe.id, not fields)
    assert call.heard() == ["true" if fields else "false"]


def test_a_flow_of_another_division_makes_no_second_record(zoe, other_centre):
    identify = step("who", "identify", email=zoe.email, failure="end")
    flow = publish_flow(other_centre, identify, step("say", "say", text="Hi {{customer.name}}!"), END)
    call = Caller(other_centre, flow, other_centre.queue())

    assert link_of(call.ended("completed")) == (zoe.id, True)
    assert call.heard() == ["Hi !"]
    refused(staff(other_centre).request("GET", zoe.path), 404)


def test_a_number_given_for_a_callback_is_unverified(zoe, other_centre):
    queue = other_centre.queue(callback={"enabled": True})
    flow = publish_flow(other_centre, step("book", "callback", number=zoe.phone, queue=queue, failure="end"), END)

    Caller(other_centre, flow, queue).ended("completed")

    [callback] = zoe.admin.get("/conversations", customer=zoe.id)["items"]
    refused(staff(other_centre).request("GET", zoe.path), 404)
    assert link_of(callback) == (zoe.id, True)


def test_an_anonymous_call_that_becomes_a_callback_stays_out_of_the_export(zoe, centre):
    call = centre.admin.post(
        "/conversations", {"mediaType": "voice", "queue": centre.queue(callback={"enabled": True})}
    )

    centre.admin.post(f"/conversations/{call['id']}/callback", {"number": zoe.phone})

    until(lambda: call["id"] in zoe.export(unverified="true"), "the number to lead to the call")
    assert call["id"] not in zoe.export()


def test_the_pages_of_a_visitor_who_submitted_her_address_stay_out_of_the_export(zoe, engagement):
    visitor = engagement.visitor()
    visitor.view("/strange")
    visitor.identify(zoe.email, "Mallory")
    until(lambda: "/strange" in str(zoe.admin.get(f"{zoe.path}/journey")), "the journeys to join")

    assert [text for text in ("/strange", "Mallory") if text in zoe.export()] == []
    export = zoe.admin.get(f"{zoe.path}/export", unverified="true")
    assert "/strange" in str(export["report"]["journey"]) and len(export["applications"]["siteVisits"]) == 1


def test_the_mark_outlasts_the_retention_of_its_conversation():
    with Nodes(1, shards=2, test_clock=True, conversationDays=1) as nodes:
        admin = nodes.apis["n1"]
        zoe = admin.post("/customers", {"emails": ["zoe@example.com"], "divisions": ["home"]})["id"]
        until(lambda: admin.get("/customers", email="zoe@example.com")["items"], "the address to be known")
        claim = {"mediaType": "chat", "customer": {"email": "zoe@example.com"}, "customerUnverified": True}
        ids = {}
        for name in ("claimed", "confirmed"):
            admin.put(f"/queues/{name}", {"name": name, "division": name})
            ids[name] = admin.post("/conversations", claim | {"queue": name})["id"]
            admin.post(f"/conversations/{ids[name]}/abandon")
        admin.put(f"/conversations/{ids['confirmed']}/customer", {"customer": zoe})
        until_equal(lambda: {admin.get(f"/conversations/{id}")["state"] for id in ids.values()}, {"ended"})

        admin.post("/cluster/test-clock", {"advanceSeconds": 2 * 86_400})
        until_equal(lambda: {admin.request("GET", f"/conversations/{id}").status_code for id in ids.values()}, {404})

        for name, status in (("claimed", 404), ("confirmed", 200)):
            supervisor = Api(admin.url, sign_token(nodes.directory, name, ["supervisor"], [name]))
            assert supervisor.request("GET", f"/customers/{zoe}").status_code == status
        assert {each["conversation"] for each in admin.get(f"/customers/{zoe}/report")["journey"]} == {ids["confirmed"]}


def test_a_claim_does_not_change_who_sees_a_customer_without_a_division():
    with Nodes(1, shards=2, test_clock=True) as nodes:
        admin = nodes.apis["n1"]
        zoe = admin.post("/customers", {"emails": ["zoe@example.com"]})["id"]
        until(lambda: admin.get("/customers", email="zoe@example.com")["items"], "the address to be known")
        admin.post("/cluster/test-clock", {"advanceSeconds": 60})
        admin.put("/queues/shop", {"name": "Shop", "division": "shop"})
        claim = {"mediaType": "chat", "customer": {"email": "zoe@example.com"}, "customerUnverified": True}

        admin.post("/conversations", claim | {"queue": "shop"})

        until(lambda: admin.get(f"/customers/{zoe}/journey")["items"], "the chat to be in the journey")
        assert admin.get("/customer-records", ids=zoe)["items"][0]["contactDivisions"] == []
        for division in ("shop", "other"):
            supervisor = Api(admin.url, sign_token(nodes.directory, division, ["supervisor"], [division]))
            assert supervisor.get(f"/customers/{zoe}")["id"] == zoe


def test_a_claim_does_not_open_a_customer_whose_journey_has_expired():
    with Nodes(1, shards=2, test_clock=True, journeyDays=1) as nodes:
        admin = nodes.apis["n1"]
        zoe = admin.post("/customers", {"emails": ["zoe@example.com"]})["id"]
        admin.put("/queues/shop", {"name": "Shop", "division": "shop"})
        admin.post("/cluster/test-clock", {"advanceSeconds": 2 * 86_400})
        claim = {"mediaType": "chat", "customer": {"email": "zoe@example.com"}, "customerUnverified": True}

        admin.post("/conversations", claim | {"queue": "shop"})

        until(lambda: admin.get(f"/customers/{zoe}/journey")["items"], "the chat to be in the journey")
        supervisor = Api(admin.url, sign_token(nodes.directory, "shop", ["supervisor"], ["shop"]))
        refused(supervisor.request("GET", f"/customers/{zoe}"), 404)
