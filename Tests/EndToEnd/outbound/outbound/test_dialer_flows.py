"""Agentless calls that go on to a flow or to one of the centre's numbers."""

import pytest

from support.dialer import OPT_OUT_OFFER
from support.flow_runs import publish_flow, step
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice


def test_a_flow_greets_by_name_and_opts_out_or_transfers(dialer, outbound, calls, centre):
    calls.prompt("Hello Ada.", Tone.PROMPT, seconds=30)
    calls.prompt("Hello Ben.", Tone.PHONE, seconds=30)
    sales = calls.queue("Sales")
    bob = calls.agent("Bob", sales, auto_answer=True)
    flow = publish_flow(
        centre,
        step(
            "ask", "ask", text="Hello {{conversation.attributes.name}}.", answer="digits", saveAs="key", invalid="end"
        ),
        step("chosen", "branch", cases=[{"when": 'key == "2"', "next": "agent"}]),
        step("leave", "optOut", failure="agent"),
        step("end", "end"),
        step("agent", "transfer", queue=sales),
    )
    ada, ben = dialer.numbers(2, 200)
    contacts = [{"phone": ada, "name": "Ada"}, {"phone": ben, "name": "Ben"}]
    campaign = dialer.campaign(contacts, dialing={"flow": flow}, queue=dialer.queue).start()
    leaving, interested = dialer.call_to(ada), dialer.call_to(ben)

    for call, greeting, keys in [(leaving, Tone.PROMPT, "9#"), (interested, Tone.PHONE, "2#")]:
        call.wait_hears({greeting})
        call.press(keys)

    leaving.wait_ended()
    interested.wait_hears({Tone.AGENT})
    conversation = centre.conversation(bob.call()["conversation"])
    assert (conversation["queue"], conversation["direction"]) == (sales, "outbound")
    interested.hang_up()
    campaign.wait_complete()
    assert campaign.reasons() == {ada: "optOut", ben: "live"}
    assert all(one["secondsToFlow"] >= 0 for one in campaign.attempts())
    # Without an opt-out list, the number is on the suppression list, which all campaigns check.
    dialer.campaign([ada], name="Surveys").start().wait_results(optedOut=1)


def test_key_2_reaches_the_queue_of_one_of_the_centres_numbers(dialer, calls, centre):
    calls.prompt("Hello.")
    calls.prompt("Press 2 to connect to a live agent.", Tone.PHONE)
    calls.prompt(OPT_OUT_OFFER, Tone.MUSIC, seconds=30)
    ann = dialer.agent("Ann")
    [number] = dialer.numbers(1, 200)
    campaign = dialer.campaign([number], dialing={"transferNumber": calls.number(queue=dialer.queue)}).start()
    call = dialer.call_to(number)
    call.wait_heard(Tone.PROMPT, Tone.PHONE)

    call.press("2")

    call.wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.CALLER})
    conversation = centre.conversation(ann.call()["conversation"])
    assert (conversation["queue"], conversation["customer"]["phone"]) == (dialer.queue, number)
    call.hang_up()
    campaign.wait_results(transferred=1)
    assert dialer.dialled() == [number]
    assert campaign.attempts()[0]["conversation"] == conversation["id"]
