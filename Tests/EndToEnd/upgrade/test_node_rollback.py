"""Until the version floor is raised, the nodes can return to the previous release. The applications cannot."""

import pytest

from support.centre import Centre
from support.flow_runs import Chatter, publish_flow, step
from support.known_customer import Zoe
from support.mail_replies import orders_mailbox, serve
from support.previous_release import OldStack, needs_old_programs
from support.waiting import until_equal

pytestmark = needs_old_programs
mailbox = orders_mailbox()


@pytest.fixture(scope="module")
def stack(tmp_path_factory):
    with OldStack(tmp_path_factory.mktemp("programs")) as stack:
        yield stack


@pytest.fixture(scope="module", autouse=True)
def chat(stack, site):
    """A chat with a message after each step of the upgrade and the rollback."""
    with Centre(stack, site.origin) as centre:
        chat = centre.chat("Old")
        stack.upgrade("n1")
        chat.visitor.say("New node")
        stack.upgrade("apps")
        chat.visitor.say("New instance")
        stack.roll_back("n1")
        yield chat


def test_a_chat_lasts_through_the_upgrade_and_the_rollback(chat):
    chat.visitor.say("Old node")

    assert chat.visitor.texts() == ["Old", "New node", "New instance", "Old node"]


def test_a_mail_arrives_and_is_forwarded(mailbox):
    agent = serve(mailbox)

    agent.reply("Where is it?", mail={"action": "forward", "to": ["depot@carrier.example"]})

    until_equal(lambda: [sent.to for sent in mailbox.sent()], ["depot@carrier.example"])


@pytest.mark.parametrize("is_proved", [False, True])
def test_a_flow_links_a_customer_and_a_claim_stays_unverified(centre, is_proved):
    zoe = Zoe(centre)
    identify = step("who", "identify", phone=zoe.phone, verified=is_proved, failure="end")
    flow = publish_flow(centre, identify, step("end", "end"))

    linked = Chatter(centre, flow, centre.queue()).ended("completed")

    assert (linked.get("customerId"), linked.get("customerUnverified", False)) == (zoe.id, not is_proved)
