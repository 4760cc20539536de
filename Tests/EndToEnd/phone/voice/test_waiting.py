"""What a caller hears in a queue, and agents who do not take the call."""

import pytest

from support.telephony.tones import Tone
from support.waiting import until_equal

pytestmark = pytest.mark.voice


def test_uploaded_music_plays_in_the_queue_and_on_hold(calls):
    queue = calls.queue(calls={"music": calls.prompt(None, Tone.MUSIC, seconds=1)})
    ann = calls.agent("Ann", queue, on_queue=False)

    call = calls.call(calls.number(queue=queue))

    call.wait_hears({Tone.MUSIC})
    ann.go_on_queue()
    conversation = ann.answer()
    call.wait_hears({Tone.AGENT})
    ann.api.post(f"/conversations/{conversation}/hold")
    call.wait_hears({Tone.MUSIC})
    assert Tone.MUSIC not in ann.phone.heard_tones()


def test_the_position_and_the_expected_wait_are_announced_between_music(calls):
    texts = {
        "Please hold.": Tone.PROMPT,
        "You are number 2 in the queue.": Tone.COLLEAGUE,
        "You are next in the queue.": Tone.SUPERVISOR,
        "The expected wait is less than a minute.": Tone.PHONE,
    }
    for text, tone in texts.items():
        calls.prompt(text, tone)
    settings = {"message": "Please hold.", "announcesPosition": True, "announcesWait": True, "intervalSeconds": 1}
    music = calls.prompt(None, Tone.MUSIC, seconds=1)
    queue = calls.queue(calls=settings | {"music": music}, assumedHandleSeconds={"voice": 10})
    number = calls.number(queue=queue)
    # The wait is known only while an agent is on queue.
    calls.connect(number, calls.agent("Ann", queue))
    first = calls.call(number)
    calls.wait_queued(first)

    second = calls.call(number)

    second.wait_heard(Tone.MUSIC, Tone.PROMPT, Tone.COLLEAGUE, Tone.PHONE, Tone.MUSIC)
    assert Tone.COLLEAGUE not in first.heard_tones()
    first.hang_up()
    until_equal(lambda: Tone.SUPERVISOR in second.heard_tones(), True)


def test_a_caller_hears_that_nobody_is_on_queue(ivr):
    queue = ivr.calls.queue(calls={"announcesPosition": True})

    caller = ivr.call(ivr.number(queue=queue)).expect("You are next in the queue.")

    assert caller.heard()[0] == "Nobody is available right now."


def test_a_call_that_an_agent_rejects_goes_to_another(calls, centre):
    queue = calls.queue()
    ann, bob = calls.agent("Ann", queue), calls.agent("Bob", queue, tone=Tone.COLLEAGUE, on_queue=False)
    call = calls.call(calls.number(queue=queue))
    ann.phone.wait_ringing()
    bob.go_on_queue()

    ann.phone.reject()

    conversation = bob.answer()
    call.wait_hears({Tone.COLLEAGUE})
    assert centre.offers_made(conversation) == [(ann.id, "declined"), (bob.id, "connected")]


def test_a_phone_that_is_not_picked_up_stops_ringing_and_the_caller_waits_on(calls, centre):
    queue = calls.queue(alertSeconds={"voice": 2})
    ann = calls.agent("Ann", queue)
    call = calls.call(calls.number(queue=queue))

    ann.phone.wait_ringing()

    assert ann.phone.wait_ended() == 487
    assert centre.offers_made(calls.wait_queued(call)["id"]) == [(ann.id, "unanswered")]
    assert centre.admin.get(f"/agents/{ann.id}")["routingStatus"] == "notResponding"
    call.wait_audio()


def test_a_caller_who_hangs_up_stops_the_ringing(calls, centre):
    queue = calls.queue()
    ann = calls.agent("Ann", queue)
    call = calls.call(calls.number(queue=queue))
    ann.phone.wait_ringing()

    call.hang_up()

    assert ann.phone.wait_ended() == 487
    until_equal(lambda: centre.offers_made(calls.conversation_of(call)), [(ann.id, "withdrawn")])


def test_an_agent_who_accepts_in_the_desktop_and_rejects_on_the_phone_returns_the_call(calls, centre):
    queue = calls.queue()
    ann, bob = calls.agent("Ann", queue), calls.agent("Bob", queue, tone=Tone.COLLEAGUE, on_queue=False)
    call = calls.call(calls.number(queue=queue))
    conversation = centre.accept(ann.user)
    bob.go_on_queue()

    ann.phone.reject()

    assert bob.answer() == conversation
    call.wait_hears({Tone.COLLEAGUE})
    assert "returned to the queue" in ann.api.get("/phone")["notice"]["text"]
