"""The virtual agent on a phone call."""

import pytest

from support.ivr import PATIENT
from support.knowledge import ANYTHING_ELSE, GOODBYE, QUESTION
from support.waiting import until_equal

pytestmark = pytest.mark.voice


def test_CE47_check_11_the_same_task_completes_by_voice_and_by_chat(ivr, knowledge):
    knowledge.queue = ivr.centre.queue("Chats")
    flow = knowledge.flow(bot := knowledge.bot(), **PATIENT)
    dialog = [
        ("Book a flight to Paris.", ["On which day?"]),
        ("4 May 2031.", ["Booked: Paris on Sunday, 4 May 2031.", ANYTHING_ELSE]),
        ("No.", [GOODBYE]),
    ]
    chat, caller = knowledge.chat(flow), ivr.call(ivr.number(flow=flow)).expect(QUESTION)

    for text, replies in dialog:
        assert chat.say(text) == replies
        caller.say(text).expect(*replies)

    caller.call.wait_ended()
    assert chat.ended("completed")["state"] == "ended"
    until_equal(lambda: caller.run()["state"], "completed")
    counts = knowledge.statistics(bot)
    assert (counts["sessions"], counts["completed"]) == (2, 2)
    assert [(each["intent"], each["started"]) for each in counts["intents"]] == [("book-flight", 2)]


def test_a_caller_corrects_a_read_back_and_hears_a_source_without_its_address(ivr, knowledge):
    base = knowledge.base(articles={})
    knowledge.article(
        base, "pets", "Pets on board", "Pets are allowed on board for 60 euros.", url="https://help.example/p"
    )
    flow = knowledge.flow(knowledge.bot(confirms=True, knowledgeBases=[base]), **PATIENT)
    caller = ivr.call(ivr.number(flow=flow)).expect(QUESTION)

    caller.say("Book a flight to Paris on 4 May 2031.").expect("Destination: Paris.", "Date: Sunday, 4 May 2031.")
    caller.expect("Shall I go ahead?").say("No.").expect("What should I change? Destination; Date; Never mind.")
    caller.say("Rome.").expect("Destination: Rome.").expect("Shall I go ahead?")
    caller.say("Yes.").expect("Booked: Rome on Sunday, 4 May 2031.", ANYTHING_ELSE)
    caller.say("Are pets allowed on board?").expect(ANYTHING_ELSE)

    assert any("Source: Pets on board" in text for text in ivr.speech.spoken())
    assert not any("help.example" in text for text in ivr.speech.spoken())
