"""An ended conversation returns on request, and when one of its replies fails."""

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.follow_ups import later, snooze, standing
from support.journeys import QUEUE, Journey, chain, node
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.open_messaging import OpenMessaging
from support.report_api import wait_for_totals
from support.report_work import arrive, finish, working_agent
from support.waiting import until, until_equal

mailbox = orders_mailbox()


def test_an_agent_reopens_what_they_handled_and_continues_the_thread(centre, mailbox):
    ann = serve(mailbox, question := mailbox.compose(ZOE, "Where is my parcel?"))
    bob = centre.agent("Bob Ray", centre.queue())
    assert "open already" in refused(ann.user.api.request("POST", f"{ann.path}/reopen"), 409)["detail"]
    ann.reply("It has shipped.")
    ann.end()
    ann.user.go_off_queue()
    assert bob.api.request("POST", f"{ann.path}/reopen").status_code in (403, 404)

    ann.user.api.post(f"{ann.path}/reopen")

    until_equal(lambda: standing(centre, ann.conversation), ("connected", ann.user.id, "reopened"))
    ann.reply("I forgot your voucher.")
    assert mailbox.expect(2)[1]["In-Reply-To"] == question["Message-ID"]
    ann.end()
    supervisor = centre.user("Sue Park", ["supervisor"]).api
    wait_for_totals(supervisor, "queues", offered=1, answered=1, handled=2, handledAgain=1)
    wait_for_totals(supervisor, "outcomes", started=1, ended=1, reopened=0)


def test_a_reopening_is_no_further_contact_of_the_customer_and_is_outbound_in_journeys(centre):
    queue, email = centre.queue(), centre.email("zoe")
    ann, zoe = working_agent(centre, "Ann Lee", queue), centre.customer("Zoe", emails=[email])
    until(lambda: centre.admin.get("/customers", email=email)["items"], "the address to be known")
    path = f"/conversations/{arrive(centre, queue, 'message', customer={'email': email})}"
    finish(centre, ann, conversation := centre.accept(ann))

    def facts():
        found = centre.admin.get(f"/customers/{zoe}")["facts"]
        return found["repeatContacts"], found["pendingInteractions"]

    ann.api.post(f"{path}/reopen")
    until_equal(facts, (1, 1))
    centre.wait_for_state(conversation, "connected")
    ann.api.post(f"{path}/snooze", {"until": later(ann, hours=1)})
    centre.wait_for_state(conversation, "snoozed")
    ann.api.post(f"{path}/wake")
    centre.wait_for_state(conversation, "connected")
    finish(centre, ann, conversation)

    until_equal(facts, (1, 0))
    waits = [node(QUEUE, direction=direction) for direction in ("inbound", "outbound", "outbound")]
    until_equal(Journey(centre, chain(*waits)).counts, [1, 1, 1])


def test_a_supervisor_reopens_for_the_last_agent_and_names_a_queue_if_its_own_is_gone(centre, other_centre, mailbox):
    ann = serve(mailbox)
    sue = centre.user("Sue Park", ["supervisor"]).api
    ann.end()
    refused(other_centre.user("Tom Fox", ["supervisor"]).api.request("POST", f"{ann.path}/reopen"), 404)
    old, spare = centre.queue(), centre.queue("Spare")
    centre.admin.force("DELETE", f"/queues/{old}?drainTo={spare}")
    assert pointers(sue.request("POST", f"{ann.path}/reopen")) == ["/queue"]

    sue.post(f"{ann.path}/reopen", {"queue": spare})

    assert centre.accept(ann.user) == ann.conversation
    assert centre.conversation(ann.conversation)["queue"] == spare


def test_refused_mails_return_to_their_agent_and_raise_an_alert_until_one_is_sent(centre, mailbox):
    queue = centre.queue()
    mailbox.connect(queue)
    ann = ChannelAgent(centre, queue, utilization={"media": {"email": {"maximum": 5}}})
    conversations = []
    mailbox.refusals["DATA"] = "451 4.3.0 Try again later"
    for _ in range(3):
        mailbox.send(mailbox.new_customer(), "Where is my parcel?")
        conversations.append(ann.accept())
        ann.reply("It is on its way.")
        ann.end()
    ann.user.go_off_queue()

    def alerts():
        items = centre.admin.get("/alerts")["items"]
        return [item for item in items if mailbox.id in item.get("link", "") and not item.get("resolvedAt")]

    mailbox.refusals["DATA"] = "550 5.7.1 Refused by policy"

    for conversation in conversations:
        until_equal(lambda id=conversation: standing(centre, id), ("connected", ann.user.id, "replyFailed"))
    assert centre.conversation(ann.conversation)["followUp"]["failedMessage"] == 2
    assert "Refused by policy" in ann.delivery(2)["reason"]
    [alert] = until(alerts, "the alert")
    assert alert["title"] == "Orders is not sending messages" and "refused several replies" in alert["detail"]
    assert "Refused by policy" in mailbox.status()["faults"][0]["reason"]

    mailbox.refusals.clear()
    ann.expect_delivery(ann.reply("It is on its way."), "sent")
    until_equal(alerts, [])


def test_a_failed_message_wakes_a_snooze_and_goes_to_the_queue_if_its_agent_has_left(centre):
    queue = centre.queue()
    agent = ChannelAgent(centre, queue)
    with OpenMessaging(centre) as bridge:
        bridge.connect(queue).write(bridge.new_customer(), "Hello")
        agent.accept()
        agent.expect_delivery(number := agent.reply("Which order?"), "sent")
        snooze(agent, days=1)
        agent.user.api.put(f"/agents/{agent.user.id}/presence", {"presence": "offline", "onQueue": False})
        bob = ChannelAgent(centre, queue, name="Bob Ray")

        centre.integration.post(f"{agent.path}/messages/{number}/delivery", {"state": "failed", "reason": "Blocked"})

        assert bob.accept() == agent.conversation
        assert standing(centre, agent.conversation) == ("connected", bob.user.id, "replyFailed")


def test_the_author_is_alerted_if_the_conversation_has_moved_on(centre):
    chat = centre.chat()
    chat.reply("I will pass you on.")
    chat.agent.api.post(f"{chat.path}/transfer", {"queue": centre.queue("Unstaffed")})

    centre.integration.post(f"{chat.path}/messages/2/delivery", {"state": "failed", "reason": "Blocked"})

    [alert] = until(lambda: chat.agent.api.get("/alerts")["items"], "the alert")
    assert (alert["title"], alert["link"]) == ("Your reply did not reach the customer", f"/desktop/{chat.id}")
    assert standing(centre, chat.id) == ("waiting", None, None)


def test_a_failed_automatic_message_reopens_nothing(centre):
    first, second = centre.chat(), centre.chat(name="Bob Ray")
    centre.integration.post(f"{first.path}/messages", {"from": "system", "text": "Welcome"})
    second.reply("Hello")
    for chat in (first, second):
        chat.agent.api.post(f"{chat.path}/end")
        centre.wait_for_state(chat.id, "ended")
        centre.integration.post(f"{chat.path}/messages/2/delivery", {"state": "failed", "reason": "Blocked"})

    until_equal(lambda: standing(centre, second.id), ("connected", second.agent.id, "replyFailed"))
    assert standing(centre, first.id) == ("ended", None, None)
