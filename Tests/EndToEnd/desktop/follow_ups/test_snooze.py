"""A snoozed conversation leaves its agent, and returns at its time or when the customer writes."""

import pytest

from support.api import FORCE, pointers, refused
from support.channels import ChannelAgent
from support.erasure import wait_for_erasure
from support.follow_ups import later, snooze, snoozed_of, standing
from support.mail_replies import ZOE, orders_mailbox, serve
from support.report_api import wait_for_totals
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
mailbox = orders_mailbox()


def test_a_snooze_frees_the_agent_and_returns_to_the_owner_as_the_same_contact(stack, centre, mailbox):
    code = centre.wrap_up_code("Done")
    queue = centre.queue(afterContactWork="mandatory", wrapUpCodes=[code])
    ann = ChannelAgent(centre, queue)
    mailbox.connect(queue).send(ZOE, "Where is my parcel?")
    ann.accept()
    # Bob has been idle for longer when the conversation returns.
    bob = ChannelAgent(centre, queue, name="Bob Ray")

    snoozed = snooze(ann, minutes=10)

    assert (snoozed["followUp"]["agent"], snoozed.get("owner")) == (ann.user.id, None)
    until_equal(lambda: ann.user.api.get(f"/agents/{ann.user.id}")["inHand"], [])
    assert (snoozed_of(ann.user), snoozed_of(bob.user)) == ([ann.conversation], [])
    assert centre.admin.get("/conversations", queue=queue, state="waiting")["items"] == []
    stack.advance(minutes=9)
    assert standing(centre, ann.conversation) == ("snoozed", None, None)

    stack.advance(minutes=1)

    assert until(lambda: centre.offers(ann.user), "the offer to the owner")[0]["followUp"]
    assert ann.accept() == snoozed["id"] and snoozed_of(ann.user) == []
    assert standing(centre, ann.conversation) == ("connected", ann.user.id, "due")
    ann.reply("It has shipped.")
    ann.end()
    first, second = centre.conversation(ann.conversation)["segments"]
    assert (first["state"], second["state"]) == ("completed", "wrapUp")
    ann.user.api.post(f"/segments/{second['id']}/wrap-up", {"code": code})
    counts = {"offered": 1, "answered": 1, "abandoned": 0, "transfers": 0, "handled": 2}

    def counted():
        [row] = centre.admin.get("/statistics", queue=queue)["items"]
        return {name: row[name] for name in counts}

    until_equal(counted, counts)
    supervisor = centre.user("Sue Park", ["supervisor"]).api
    wait_for_totals(supervisor, "queues", **counts, handledAgain=1)
    wait_for_totals(supervisor, "outcomes", started=1, ended=1, reopened=0)


def test_a_reply_wakes_it_and_the_queue_takes_it_if_the_owner_is_away(centre, mailbox):
    ann = serve(mailbox, question := mailbox.compose(ZOE, "Where is my parcel?"))
    bob = ChannelAgent(centre, centre.queue(), name="Bob Ray")
    snooze(ann, days=3)
    ann.user.go_off_queue()

    mailbox.send(ZOE, "It has arrived broken.", answering=question)

    assert bob.accept() == ann.conversation
    assert standing(centre, ann.conversation) == ("connected", bob.user.id, "reply")
    assert bob.messages()[-1]["text"] == "It has arrived broken."
    bob.end()
    wait_for_totals(centre.user("Sue Park", ["supervisor"]).api, "agents", handled=2, handledAgain=0)


def test_a_busy_owner_is_waited_for_and_no_overflow_applies(stack, centre, mailbox):
    rules = {"overflow": {"maxWaitSeconds": 5, "action": "end"}}
    ann = serve(mailbox)
    first = snooze(ann, minutes=1)["id"]
    mailbox.send("max@customer.example", "Another question")
    ann.accept()
    queue = centre.queue(routing={"stages": {"direct": {"followUpWaitSeconds": 300}}}, **rules)
    bob = ChannelAgent(centre, queue, name="Bob Ray")
    stack.advance(minutes=1)
    centre.wait_for_state(first, "waiting")

    stack.advance(minutes=4)
    assert centre.admin.get(f"/conversations/{first}/explanation")["stage"] == "direct"
    stack.advance(minutes=1)

    assert bob.accept() == first


def test_its_agent_changes_the_time_wakes_it_off_queue_and_ends_it(centre, mailbox):
    ann = serve(mailbox)
    bob = centre.agent("Bob Ray", centre.queue())
    before = snooze(ann, hours=1)["followUp"]["until"]

    assert snooze(ann, hours=5)["followUp"]["until"] > before
    refused(bob.api.request("POST", f"{ann.path}/wake"), 404)
    refused(bob.api.request("GET", f"/agents/{ann.user.id}/snoozed"), 403)
    ann.user.go_off_queue()
    ann.user.api.post(f"{ann.path}/wake")
    until_equal(lambda: standing(centre, ann.conversation), ("connected", ann.user.id, "woken"))
    assert "not snoozed" in refused(ann.user.api.request("POST", f"{ann.path}/wake"), 409)["detail"]

    snooze(ann, hours=1)
    ann.end()
    assert centre.conversation(ann.conversation)["endReason"] == "completed" and snoozed_of(ann.user) == []


def test_a_bad_time_and_a_call_are_refused(centre, mailbox):
    ann = serve(mailbox)
    for until_ in ["tomorrow", later(ann.user, minutes=-1), later(ann.user, days=91)]:
        assert pointers(ann.user.api.request("POST", f"{ann.path}/snooze", {"until": until_})) == ["/until"]
    assert standing(centre, ann.conversation) == ("connected", ann.user.id, None)

    call = centre.admin.post("/conversations", {"mediaType": "voice", "queue": centre.queue("Calls")})["id"]
    response = centre.admin.request("POST", f"/conversations/{call}/snooze", {"until": later(ann.user, hours=1)})
    assert "can be snoozed" in refused(response, 409)["detail"]
    centre.admin.post(f"/conversations/{call}/abandon")


def test_a_supervisor_snoozes_waiting_work_and_hands_the_snooze_to_an_agent(centre, other_centre, mailbox):
    queue = centre.queue()
    mailbox.connect(queue).send(ZOE, "Where is my parcel?")
    [conversation] = centre.conversations(queue, 1)
    until(lambda: centre.transcript(conversation), "the mail")
    sue, ann, path = centre.user("Sue Park", ["supervisor"]), centre.agent("Ann Lee"), f"/conversations/{conversation}"
    body = {"until": later(sue, hours=1), "reason": "The depot is closed"}
    refused(other_centre.user("Tom Fox", ["supervisor"]).api.request("POST", f"{path}/snooze", body), 404)

    sue.api.post(f"{path}/snooze", body)
    centre.wait_for_state(conversation, "snoozed")
    sue.api.post(f"{path}/assign", {"agent": ann.id})

    assert snoozed_of(ann) == [conversation] and ann.api.get(f"{path}/messages")["items"]
    assert [item["id"] for item in sue.api.get("/conversations", state="snoozed")["items"]] == [conversation]
    entries = centre.admin.get("/audit", conversation=conversation)["items"]
    assert "The depot is closed" in [entry.get("reason") for entry in entries]


def test_it_outlives_its_queue_and_its_agent(stack, centre, mailbox):
    ann = serve(mailbox)
    queue, spare = centre.queue(), centre.queue("Spare")
    bob = ChannelAgent(centre, spare, name="Bob Ray")
    snooze(ann, minutes=5)
    until_equal(lambda: ann.user.api.get(f"/agents/{ann.user.id}")["inHand"], [])

    assert "snoozed" in refused(centre.admin.request("DELETE", f"/queues/{queue}", headers=FORCE), 409)["detail"]
    centre.admin.force("DELETE", f"/queues/{queue}?drainTo={spare}")
    centre.admin.delete(f"/agents/{ann.user.id}")
    assert standing(centre, ann.conversation) == ("snoozed", None, None)
    stack.advance(minutes=5)

    assert bob.accept() == ann.conversation


def test_an_erasure_does_not_wait_for_a_snooze(centre, mailbox):
    ann = serve(mailbox, mailbox.compose(mailbox.new_customer(), "Forget me"))
    customer = snooze(ann, days=60)["customerId"]

    wait_for_erasure(centre.admin, centre.admin.delete(f"/customers/{customer}"))

    assert centre.conversation(ann.conversation)["identification"] == "forgotten" and snoozed_of(ann.user) == []
    assert "erased" in refused(centre.admin.request("POST", f"{ann.path}/reopen"), 409)["detail"]


def test_a_snoozed_chat_outlasts_its_visitor_and_wakes_when_the_visitor_writes(stack, centre):
    chat = centre.chat(disconnectSeconds=60)
    chat.agent.api.post(f"{chat.path}/snooze", {"until": later(chat.agent, days=1)})
    centre.wait_for_state(chat.id, "snoozed")
    # This chat's timeout shows that the clock has moved far enough.
    unstaffed = centre.deployment(centre.queue("Unstaffed"), "Other", disconnectSeconds=60)
    left = centre.visitor(unstaffed).say("Hello")

    stack.advance(minutes=5)
    centre.wait_for_state(left, "ended")
    chat.visitor.say("I am back")

    assert centre.accept(chat.agent) == chat.id
