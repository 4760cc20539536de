"""The words of a call are found for as long as its policy keeps them."""

from support.conversation_search import found, marked, search, wait_for_found
from support.fixtures import own_stack
from support.marker import traces
from support.recorded_calls import recorded_call
from support.telephony.tones import Tone

stack = own_stack(test_clock=True, voice=True)


def test_a_transcribed_call_is_found_until_its_policy_deletes_it(stack, centre, calls, ivr, quality):
    ivr.speech.meanings = {Tone.CALLER: "My bagpipes are leaking."}
    quality.program(provider=ivr.provider)
    quality.policy(retain={"days": 2})
    sam = centre.agent("Sam Roy").api

    conversation, _ = recorded_call(ivr, calls.agent("Ann", ivr.queue))

    wait_for_found(sam, "bagpipes", [conversation], mediaType="voice")
    assert marked(search(sam, "bagpipes")[0]) == "My [bagpipes] are leaking."
    assert found(sam, centre.conversation(conversation)["customer"]["phone"]) == [conversation]

    interaction = quality.interaction(conversation)
    stack.advance(hours=49)
    quality.wait_for(interaction, "storage", "deleted")
    assert traces(stack, "bagpipes") == found(centre.admin, "bagpipes") == []
    wait_for_found(centre.admin, conversation, [conversation])
