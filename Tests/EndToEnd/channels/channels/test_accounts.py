"""The routing, consent, health and erasure that all channel accounts share."""

import uuid

import pytest

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.feed import postgres_client
from support.images import png
from support.listening import Listening
from support.marker import traces
from support.providers.open_messaging import OpenMessaging
from support.providers.open_social import OpenSocial
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture
def account(centre):
    with OpenMessaging(centre) as provider:
        yield provider.connect(centre.queue())


@pytest.fixture
def customer(account):
    return account.new_customer()


@pytest.fixture
def agent(centre, account, customer):
    agent = ChannelAgent(centre, centre.queue())
    account.write(customer, "Hello")
    agent.accept()
    return agent


def consent(api, account, customer, state):
    return api.request("POST", "/consents", {"channel": account.channel, "address": customer, "state": state})


def start(agent, account, customer, id="first"):
    return agent.user.api.request("POST", f"{account.path}/conversations", {"clientId": id, "to": customer})


def test_an_integration_delivers_a_message_once_and_only_in_its_division(centre, other_centre, account, customer):
    message = {"channel": account.channel, "to": account.id, "from": customer, "externalId": "1", "text": "Hello"}

    assert pointers(other_centre.integration.request("POST", "/inbound-messages", message)) == ["/to"]
    assert pointers(centre.integration.request("POST", "/inbound-messages", message | {"text": " "})) == ["/text"]
    assert [centre.integration.post("/inbound-messages", message)["duplicate"] for _ in range(2)] == [False, True]
    file = {"name": "scan.pdf", "contentType": "application/pdf", "url": "scan.pdf"}
    centre.integration.post("/inbound-messages", message | {"externalId": "2", "text": "", "attachments": [file]})

    (conversation,) = centre.conversations(centre.queue(), 1)
    until_equal(
        lambda: [text.split(". ")[0] for _, text in centre.transcript(conversation)],
        ["Hello", "[The file scan.pdf could not be fetched"],
    )


def test_routing_that_names_what_it_cannot_use_is_refused(centre, other_centre, account):
    rule = {"keywords": ["bill"], "queue": centre.queue("Calls", mediaTypes=["voice"]), "skills": [{"skill": "none"}]}
    routing = {"queue": other_centre.queue(), "flow": "none", "keywordRules": [rule]}
    document = account.settings() | {"name": "Wrong", "division": centre.division, "routing": routing}

    assert pointers(centre.admin.request("PUT", f"/{account.kind}/{account.id}", document)) == [
        "/routing/flow",
        "/routing/keywordRules/0/queue",
        "/routing/keywordRules/0/skills/0/skill",
        "/routing/queue",
    ]


def test_messages_for_a_deleted_queue_wait_and_raise_an_alert(stack, centre, account, customer):
    def alerts():
        return [item["title"] for item in centre.admin.get("/alerts")["items"] if account.id in item.get("link", "")]

    account.connect(gone := centre.queue("Gone"))
    centre.admin.force("DELETE", f"/queues/{gone}")
    account.write(customer, "Still here")
    assert gone in until(lambda: account.status()["faults"], "the fault")[0]["reason"]
    stack.advance(minutes=2)
    until_equal(
        lambda: sorted(alerts()), ["Account is not routing messages", "The open messaging account “Account” is broken"]
    )
    refused(centre.admin.request("DELETE", f"/{account.kind}/{account.id}"), 409)

    account.connect(centre.queue())

    (conversation,) = centre.conversations(centre.queue(), 1)
    until_equal(lambda: centre.transcript(conversation), [("customer", "Still here")])
    until_equal(lambda: account.status()["faults"], [])


def test_a_message_fails_when_the_outage_outlasts_its_retries(stack, account, agent):
    with account.failing():
        number = agent.reply("Too late")
        until(lambda: account.status()["faults"], "the first attempt")
        stack.advance(hours=7)
        assert agent.expect_delivery(number, "failed")["reason"]
    assert account.sent() == []


def test_a_repeated_reply_is_posted_once_and_only_by_the_owner(centre, account, customer, agent):
    reply = {"clientId": "once", "text": "Once"}
    stranger = centre.agent("Ben", centre.queue())

    assert stranger.api.request("POST", f"{agent.path}/replies", reply).status_code in (403, 404)
    assert [agent.user.api.post(f"{agent.path}/replies", reply)["number"] for _ in range(2)] == [2, 2]
    refused(agent.try_reply("Public", visibility="public"), 422, "not-sendable")
    refused(agent.try_reply("Not mine", [centre.chat(name="Cleo").send_file("a.txt", b"a")]), 422, "not-sendable")
    agent.reply("Last")

    until_equal(lambda: account.texts(customer), ["Once", "Last"])


def test_options_reach_a_message_whose_number_was_never_recorded(stack, account, agent):
    with account.failing():
        agent.reply("First")
        number = agent.reply("Second", inReplyTo=1)
        # The state after a crash between the post and its record.
        lose = f"UPDATE channel_replies SET number = NULL WHERE conversation = '{agent.conversation}'"
        postgres_client(stack, "psql", "-c", lose)
    stack.advance(seconds=10)
    agent.expect_delivery(number, "sent")

    assert agent.user.api.get(f"{agent.path}/channel")["sent"][-1]["options"]["inReplyTo"] == 1


def test_an_opt_out_blocks_every_route_until_an_administrator_reverses_it(centre, account, customer, agent):
    assert consent(agent.user.api, account, customer, "optedOut").is_success

    refused(agent.try_reply("Blocked"), 422, "not-sendable")
    posted = agent.user.api.post(f"{agent.path}/messages", {"text": "Past the composer"})
    assert "opted out" in agent.expect_delivery(posted["number"], "failed")["reason"]
    refused(start(agent, account, customer), 409, "opted-out")
    refused(consent(agent.user.api, account, customer, "optedIn"), 409)

    (entry,) = centre.admin.get("/consents", q=customer)["items"]
    centre.admin.delete(f"/consents/{entry['id']}")
    agent.reply("Allowed")
    until_equal(lambda: account.texts(customer), ["Allowed"])


def test_a_started_conversation_is_its_agents_and_the_answer_returns_there(centre, account, customer):
    ben, ann = (ChannelAgent(centre, centre.queue(), name=name) for name in ("Ben", "Ann"))
    consent(centre.integration, account, customer, "optedIn")

    ann.conversation = start(ann, account, customer).json()["conversation"]
    assert start(ann, account, customer).json()["conversation"] == ann.conversation
    refused(start(ben, account, customer), 409, "conflict")
    ann.reply("Your tent is ready")
    ann.end()
    until_equal(lambda: account.texts(customer), ["Your tent is ready"])
    account.write(customer, "Thanks")

    assert centre.transcript(ann.accept())[-1] == ("customer", "Thanks")


def test_an_erasure_leaves_no_trace_even_after_a_redelivery_but_keeps_the_opt_out(
    stack, centre, account, customer, agent
):
    marker = uuid.uuid4().hex
    for _ in range(2):
        account.write(customer, marker, id=7, image=png(1) + marker.encode())
    until_equal(lambda: len(agent.messages()), 2)
    agent.expect_delivery(agent.reply(marker), "sent")
    consent(agent.user.api, account, customer, "optedOut")
    agent.end()
    path = f"/customers/{centre.conversation(agent.conversation)['customerId']}"
    lists = centre.admin.get(f"{path}/export")["applications"]
    assert [len(lists[name]) for name in ("channelMessages", "channelReplies", "channelConsents")] == [2, 1, 1]
    assert {"channel_threads", "consents"} <= set(traces(stack, customer)) and traces(stack, marker)

    erasure = centre.admin.delete(path)
    until_equal(lambda: centre.admin.get(f"/cluster/operations/{erasure['id']}")["state"], "done")

    assert account.write(customer, marker, id=7, image=png(1) + marker.encode()).is_success
    assert traces(stack, marker) == traces(stack, customer) == []
    refused(start(agent, account, customer), 409, "opted-out")


def test_a_file_that_was_on_its_way_to_an_erased_conversation_opens_a_new_one(stack, centre, account, customer, agent):
    erased = agent.conversation
    agent.end()
    centre.admin.delete(f"/customers/{centre.conversation(erased)['customerId']}")
    until_equal(lambda: traces(stack, customer), [])
    account.write(customer, "Back")
    agent.accept()
    # The view of a job that read the thread just before the erasure.
    stale = f"UPDATE channel_threads SET conversation = '{erased}' WHERE address = '{customer}'"
    postgres_client(stack, "psql", "-c", stale)

    account.write(customer, "A photo", image=png(1))

    until_equal(lambda: [len(message["attachments"]) for message in agent.messages()], [0, 1])


def test_an_escalation_takes_precedence_over_the_last_agent(centre):
    ann, ben = ChannelAgent(centre, centre.queue()), ChannelAgent(centre, legal := centre.queue("Legal"), name="Ben")
    Listening(centre).topic("Brand", "brandX")
    Listening(centre).escalate(legal, keywords=["lawyer"])
    with OpenSocial(centre) as social:
        social.connect(centre.queue()).publish("brandX is late", author := social.new_customer(), addressed=True)
        ann.accept()
        ann.end()

        social.publish("brandX will hear from my lawyer", author, addressed=True)

        assert ben.accept() == ann.conversation


def test_odd_texts_and_names_block_no_thread(centre, account):
    texts = ["\x01\x1b\x7f", "\x85\u2028a", "\u200b\ufeff", "\x1c", "\u0301", "\uffff", "😀" * 32_768, "\x01" * 32_768]
    for text in texts:
        file = {"name": text[:200], "contentType": text[:100], "content": "AAAA"}
        for fields in ({}, {"files": [file], "name": text[:200]}):
            response = account.write(account.new_customer(), text, **fields)
            assert response.is_success, response.text

    until_equal(lambda: [account.status()[name] for name in ("unrouted", "faults")], [0, []])
    centre.conversations(centre.queue(), 2 * len(texts))
