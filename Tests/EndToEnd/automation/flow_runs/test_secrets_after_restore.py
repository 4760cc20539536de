"""A secret stays concealed although a restore has removed the run that asked for it."""

import time

import pytest

from support.backups import back_up, roll_back
from support.centre import Centre
from support.fixtures import own_stack
from support.flow_runs import CONCEALED, PLEASE_REPEAT, Chatter, publish_flow, step
from support.providers.smpp import Smsc
from support.released import RELEASES, ReleaseStack, absent_providers
from support.waiting import until, until_equal

stack = own_stack()


def asking(centre, queue, is_sensitive=True):
    question = step("code", "ask", text="Code?", saveAs="code", sensitive=is_sensitive, invalid="agent")
    agent = step("agent", "transfer", queue=queue)
    return publish_flow(centre, question | {"timeoutSeconds": 900}, agent, name=f"Ask {is_sensitive}")


def texts(centre, conversation):
    return [text for _, text in centre.transcript(conversation)]


def test_the_answer_to_an_open_question_is_concealed_if_its_flow_asks_for_secrets(stack, centre, tmp_path):
    queue = centre.queue()
    secret, plain = (Chatter(centre, asking(centre, queue, flag), queue, name=f"Shop {flag}") for flag in (True, False))
    for chat in (secret, plain):
        chat.question()
    back_up(stack, tmp_path)
    roll_back(stack, tmp_path)

    for chat in (secret, plain):
        chat.send("73914")

    assert texts(centre, secret.conversation) == ["Hi", "Code?", CONCEALED, PLEASE_REPEAT]
    assert texts(centre, plain.conversation) == ["Hi", "Code?", "73914"]


@pytest.fixture
def old_centre(site):
    release = RELEASES / "5f47f1c"
    with (
        absent_providers(release),
        ReleaseStack(release) as stack,
        stack.at_released_floor(),
        Centre(stack, site.origin) as centre,
    ):
        assert stack.admin.get("/cluster/version-floor")["floor"] == 2
        yield centre


def test_at_floor_2_a_repeated_secret_is_concealed_and_a_later_message_is_readable(old_centre, tmp_path):
    centre, stack, queue = old_centre, old_centre.stack, old_centre.queue()
    with Smsc(centre) as smsc:
        smsc.connect(queue, {"flow": asking(centre, queue)})
        zoe = smsc.new_customer()
        with stack.clock():
            back_up(stack, tmp_path)
        smsc.write(zoe, "Hello")
        [conversation] = centre.conversations(queue, 1)
        until(smsc.sent, "the question")
        smsc.write(zoe, "73914")
        centre.wait_for_state(conversation, "waiting")
        with stack.clock():
            roll_back(stack, tmp_path)

        smsc.write(zoe, "73914")
        expected = ["Hello", "Code?", CONCEALED, CONCEALED, PLEASE_REPEAT]
        until_equal(lambda: texts(centre, conversation), expected)
        # The released installation has no test clock, and the concealing lasts 5 s.
        time.sleep(5.1)
        smsc.write(zoe, "10115")

        until_equal(lambda: texts(centre, conversation), [*expected, "10115"])
