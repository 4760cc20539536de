"""A claim gives no use of a customer's record, a number or address gives routing, and a proof its content."""

import pytest

from support.api import pointers
from support.channels import ChannelAgent
from support.flow_runs import Caller, Chatter, Customer, publish_flow, step
from support.known_customer import Zoe
from support.mail_replies import orders_mailbox
from support.providers.mail import text_of
from support.signed_identity import SIGNING, sign
from support.waiting import until, until_equal

mailbox = orders_mailbox()
END = step("end", "end")
RECORD = "{{customer.name}}/{{customer.segment}}/{{customer.attributes.city}}/{{customer.email}}/{{customer.verified}}"
TELL = step("tell", "say", text=RECORD)
PASS = {"Authentication_Results": "mx.test; dmarc=pass"}
OUTSIDER = "zp@elsewhere.example"


@pytest.fixture
def zoe(centre):
    return Zoe(centre)


def treat_gold(centre, queue, **fields):
    gold = [{"fact": "segment", "isOneOf": ["gold"]}]
    centre.create("treatments", "Gold", queues=[queue], conditions=gold, priority=9, **fields)


def by_segment(queue):
    return step("route", "transfer", queue=queue, priority="{{customer.segment == 'gold' ? 7 : 1}}")


def identity(conversation):
    return conversation["customerBasis"], conversation.get("customerProved", False)


def only_conversation(centre):
    return centre.conversation(centre.conversations(centre.queue(), 1)[0])


@pytest.mark.parametrize(
    ("choice", "basis", "priority"), [({}, "claim", 0), ({"routeByClaim": True}, "routedClaim", 9)]
)
def test_a_typed_address_gets_the_customers_treatment_only_by_choice(zoe, centre, choice, basis, priority):
    treat_gold(centre, centre.queue(), messageTemplate="Gold!")
    visitor = centre.visitor(centre.deployment(centre.queue(), **choice), email=zoe.email)

    chat = centre.conversation(visitor.say("Hi"))

    assert (chat.get("priority", 0), visitor.texts()) == (priority, ["Hi"])
    assert (chat["customerId"], identity(chat)) == (zoe.id, (basis, False))


def test_a_typed_address_neither_gets_nor_changes_the_last_agent(zoe, centre):
    queue = centre.queue(routing={"stages": {"lastAgent": {"waitSeconds": 60}}})
    deployment = centre.deployment(queue)

    def own_chat():
        return centre.integration.post(
            "/conversations", {"mediaType": "chat", "queue": queue, "customer": {"email": zoe.email}}
        )

    def serve(name, start, contacts):
        agent = centre.agent(name, queue)
        centre.connect(agent)
        id = start()
        agent.go_on_queue()
        assert centre.accept(agent) == id
        agent.api.post(f"/conversations/{id}/end")
        until_equal(lambda: centre.admin.get(zoe.path)["facts"]["repeatContacts"], contacts)
        agent.go_off_queue()
        return agent.id, centre.conversation(id)

    ann, _ = serve("Ann Lee", lambda: own_chat()["id"], 1)
    _, claimed = serve("Bob Ray", lambda: centre.visitor(deployment, email=zoe.email).say("Hi"), 2)

    assert "routing" not in claimed
    assert own_chat()["routing"] == {"lastAgent": ann}


@pytest.mark.parametrize(("choice", "priority"), [({}, 1), ({"routeByClaim": True}, 7)])
def test_an_identify_step_without_a_proof_tells_nothing(zoe, centre, choice, priority):
    identify = step("who", "identify", phone=zoe.phone, failure="end", **choice)
    chat = Chatter(centre, publish_flow(centre, identify, TELL, by_segment(centre.queue()), END), centre.queue())

    routed = chat.ended()

    assert chat.heard() == ["////false"]
    assert (routed["customerId"], routed["priority"]) == (zoe.id, priority)


def test_a_callers_number_routes_and_tells_nothing(zoe, centre):
    inner = publish_flow(
        centre,
        step("say", "say", text="In:{{level}}"),
        step("end", "end", outputs={"level": "{{level}}"}),
        name="Inner",
        inputs=["level"],
    )
    flow = publish_flow(
        centre,
        TELL,
        step("copy", "set", variables={"level": "{{customer.segment}}"}, attributes={"level": "{{level}}"}),
        step("call", "callFlow", flow=inner, inputs={"level": "{{level}}"}, saveAs="back"),
        step("again", "say", text="{{level}}/{{conversation.attributes.level}}/{{back.level}}/{{customer.phone}}"),
        by_segment(centre.queue()),
    )
    call = Caller(centre, flow, centre.queue(), {"phone": zoe.phone})

    routed = call.ended()

    assert call.heard() == ["////false", "In:", f"///{zoe.phone}"]
    assert (routed["priority"], routed["attributes"]["level"]) == (7, "gold")
    assert identity(routed) == ("callerNumber", False)
    assert "Stored data was left out" in str(call.run()["path"])


@pytest.mark.parametrize("by", ["flow", "integration"])
def test_a_proof_lets_a_caller_hear_the_record(zoe, centre, by):
    steps = [step("who", "identify", phone=zoe.phone, verified=True, failure="end")] if by == "flow" else []
    fields = {} if steps else {"customerBasis": by}
    call = Caller(centre, publish_flow(centre, *steps, TELL, END), centre.queue(), {"phone": zoe.phone}, **fields)

    assert identity(call.ended("completed")) == (by, True)
    assert call.heard() == [f"Zoe Park/gold/Leeds/{zoe.email}/true"]


def test_a_signed_in_visitor_is_told_the_record(zoe, centre):
    deployment = centre.deployment(centre.queue(), flow=publish_flow(centre, TELL, END), **SIGNING)
    chat = Customer(centre, centre.visitor(deployment, identity=sign(centre, "zoe")).say("Hi"))

    assert identity(chat.ended("completed")) == ("signIn", True)
    assert chat.heard() == [f"Zoe Park/gold/Leeds/{zoe.email}/true"]


def test_a_visitor_cannot_mark_a_chat_as_authenticated(centre):
    attributes = {"authentication": "Identified and verified", "basket": "42"}
    chat = centre.visitor(centre.deployment(centre.queue()), attributes=attributes).say("Hi")

    assert attributes.keys() & centre.conversation(chat)["attributes"].keys() == {"basket"}


def test_a_basis_must_agree_with_the_mark_of_a_claim(centre):
    body = {"mediaType": "chat", "queue": centre.queue(), "customerBasis": "signIn", "customerUnverified": True}

    assert pointers(centre.integration.request("POST", "/conversations", body)) == ["/customerBasis"]


@pytest.mark.parametrize(
    ("headers", "basis", "greeting"),
    [({}, ("senderAddress", False), "Dear Z."), (PASS, ("mailVerdict", True), "Dear Zoe Park of Leeds")],
)
def test_a_senders_address_routes_and_only_its_verdict_opens_the_record(zoe, centre, mailbox, headers, basis, greeting):
    treat_gold(centre, centre.queue(), acknowledgement="Dear {{name}} of {{attributes.city}}")
    mailbox.connect(centre.queue(), authenticationServer="mx.test")

    mailbox.send(f'"Z." <{zoe.email}>', "Hello", **headers)

    assert text_of(mailbox.expect(1)[0]).removesuffix("of").strip() == greeting
    mail = only_conversation(centre)
    assert (mail["priority"], identity(mail)) == (9, basis)


@pytest.mark.parametrize(("headers", "is_claim"), [({}, True), (PASS, False)])
def test_a_mail_whose_reply_would_go_elsewhere_is_a_claim_unless_it_passes(centre, mailbox, headers, is_claim):
    zoe = Zoe(centre, mailbox.new_customer())
    treat_gold(centre, centre.queue())
    mailbox.connect(centre.queue(), authenticationServer="mx.test")

    mailbox.send(f"Zoe Park <{zoe.email}>", "Hello", Reply_To="Zoe Park <zp@elsewhere.example>", **headers)

    mail = only_conversation(centre)
    assert (mail["customerId"], mail.get("customerUnverified", False)) == (zoe.id, is_claim)
    assert mail.get("priority", 0) == (0 if is_claim else 9)


def test_a_mail_whose_reply_would_go_elsewhere_cannot_opt_in(centre, mailbox):
    mailbox.connect(centre.queue())
    writer = mailbox.new_customer()
    mailbox.send(writer, "Unsubscribe")
    centre.conversations(centre.queue(), 1)

    mailbox.send(f"Zoe Park <{writer}>", "START", Reply_To="Zoe Park <zp@elsewhere.example>")

    centre.conversations(centre.queue(), 2)
    assert [each["state"] for each in centre.admin.get("/consents", q=writer)["items"]] == ["optedOut"]


def test_a_later_mail_cannot_divert_the_replies_of_a_thread(centre, mailbox):
    zoe = Zoe(centre, mailbox.new_customer())
    mailbox.connect(centre.queue())
    agent = ChannelAgent(centre, centre.queue())
    first = mailbox.send(zoe.email, "Hello")
    agent.accept()
    mailbox.send(zoe.email, "My address?", answering=first, Reply_To="zp@elsewhere.example")
    [_, later] = until(lambda: (got := agent.user.api.get(f"{agent.path}/channel")["received"])[1:] and got, "both")

    agent.reply("Leeds")

    assert mailbox.expect(1)[0].envelope.rcpt_tos == [zoe.email]
    assert later["details"]["ignoredReplyTo"] == "zp@elsewhere.example"


@pytest.mark.parametrize(
    ("headers", "basis"),
    [
        ({"Cc": OUTSIDER}, "routedClaim"),
        ({"To": OUTSIDER}, "routedClaim"),
        ({"Cc": OUTSIDER, **PASS}, "mailVerdict"),
        ({"Cc": "colleague@customer.example"}, "senderAddress"),
    ],
)
def test_a_mail_whose_reply_would_be_copied_to_an_outsider_routes_but_is_unverified(centre, mailbox, headers, basis):
    zoe = Zoe(centre, mailbox.new_customer())
    treat_gold(centre, centre.queue())
    mailbox.connect(centre.queue(), authenticationServer="mx.test")

    mailbox.send(zoe.email, "Hello", **headers)

    mail = only_conversation(centre)
    assert (mail["customerId"], mail["priority"], mail["customerBasis"]) == (zoe.id, 9, basis)
    assert mail.get("customerUnverified", False) == (basis == "routedClaim")


def test_a_later_mail_cannot_copy_the_replies_of_a_thread_to_a_new_outsider(centre, mailbox):
    zoe, lawyer = Zoe(centre, mailbox.new_customer()), "kim@law.example"
    mailbox.connect(centre.queue(), authenticationServer="mx.test")
    agent = ChannelAgent(centre, centre.queue())
    first = mailbox.send(zoe.email, "Hello", Cc=lawyer, **PASS)
    agent.accept()
    for _ in range(2):
        mailbox.send(zoe.email, "My address?", answering=first, Cc=f"{lawyer}, {OUTSIDER}")
    [later] = until(lambda: agent.user.api.get(f"{agent.path}/channel")["received"][2:], "all three")

    agent.reply("Leeds")

    assert mailbox.expect(1)[0].envelope.rcpt_tos == [zoe.email, lawyer]
    assert later["details"]["ignoredReplyTo"] == OUTSIDER
