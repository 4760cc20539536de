"""The applications die during a call to a business user."""

import pytest

from support.colleagues import forwards, wait_together
from support.fixtures import own_stack
from support.telephony.tones import Tone
from support.waiting import until, until_equal

stack = own_stack(voice=True)


def test_a_hunt_continues_with_its_next_stage(stack, calls, colleagues):
    ann = colleagues.user("Ann", Tone.AGENT)
    bob, cleo = colleagues.user("Bob", calls=forwards("unanswered", ann.extension)), colleagues.user("Cleo", Tone.PHONE)
    forwarded, ringing = calls.call(bob.number), calls.call(cleo.number)
    bob.phone.wait_ringing()
    cleo.phone.wait_ringing()

    with stack.without("apps"):
        bob.phone.reject()

    for call, user in [(forwarded, ann), (ringing, cleo)]:
        user.phone.answer()
        wait_together(call, user)
        assert user.phone.history() == [call.caller]


@pytest.mark.parametrize("hangs_up", ["meanwhile", "afterwards"])
def test_a_message_that_is_being_recorded_is_kept(stack, calls, centre, colleagues, hangs_up):
    bob = colleagues.user("Bob", None)
    call = calls.call(bob.number)
    colleagues.speak_message(call)

    with stack.without("apps"):
        if hangs_up == "meanwhile":
            call.hang_up()
    call.hang_up()

    message = until(lambda: bob.api.get("/phone/recordings")["items"], "the voicemail")[-1]
    assert (message["number"], bob.play(message)) == (call.caller, {Tone.CALLER})
    until_equal(lambda: [each["result"] for each in bob.api.get("/phone/history")["items"]], ["voicemail"])
    until_equal(lambda: centre.admin.get("/telephony/health")["calls"], 0)
