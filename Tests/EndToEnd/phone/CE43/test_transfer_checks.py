"""CE43 over the phone: consultation and transfer."""

import pytest

from support.flow_runs import publish_flow, step
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice


@pytest.fixture
def queue(calls):
    return calls.queue("First")


@pytest.fixture
def ann(calls, queue):
    return calls.agent("Ann", queue)


@pytest.fixture
def bob(calls):
    return calls.agent("Bob", calls.queue("Second"), tone=Tone.COLLEAGUE)


def test_CE43_check_13_a_cancelled_consult_returns_the_caller_to_the_first_agent(calls, centre, queue, ann, bob):
    call, conversation = calls.connect(calls.number(queue=queue), ann)
    ann.api.post(f"/conversations/{conversation}/consult", {"agent": bob.id})
    bob.answer()
    ann.phone.wait_hears({Tone.COLLEAGUE})

    ann.api.post(f"/conversations/{conversation}/consult/cancel")

    bob.phone.wait_ended()
    call.wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.CALLER})
    assert (call.heard_tones(), bob.phone.heard_tones()) == ({Tone.AGENT}, {Tone.AGENT})
    back = centre.conversation(conversation)
    assert (back["state"], back["owner"]) == ("connected", ann.id)


def test_CE43_check_13_a_blind_transfer_queues_the_caller_again_with_the_data(calls, centre, queue, ann, bob):
    topic = step("topic", "set", attributes={"topic": "invoice"})
    number = calls.number(queue=queue, flow=publish_flow(centre, topic, step("agent", "transfer", queue=queue)))
    call, conversation = calls.connect(number, ann)

    ann.api.post(f"/conversations/{conversation}/transfer", {"queue": centre.id("Second")})

    ann.phone.wait_ended()
    assert bob.phone.wait_ringing() == call.caller
    assert bob.answer() == conversation
    call.wait_hears({Tone.COLLEAGUE})
    moved = bob.api.get(f"/conversations/{conversation}")
    assert (moved["queue"], moved["owner"]) == (centre.id("Second"), bob.id)
    assert moved["attributes"] == {"topic": "invoice", "dialledNumber": number, "callerNumber": call.caller}
