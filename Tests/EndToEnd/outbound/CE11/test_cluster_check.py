"""CE11's check of a node loss."""

from support.fixtures import own_stack
from support.shards import leader_of
from support.telephony.carrier import RING
from support.telephony.tones import Tone

stack = own_stack(nodes=3, voice=True)


def test_CE11_check_15_a_node_loss_doubles_and_skips_no_contact(stack, dialer):
    ann, _ = dialer.agent("Ann"), dialer.agent("Bob")
    first = dialer.numbers(2, RING)
    numbers = first + [number for _ in range(3) for number in dialer.numbers(2) + dialer.numbers(1, 200)]
    campaign = dialer.campaign(numbers, "progressive", {"abandonSeconds": 60, "ringSeconds": 120}).start()
    talking, ringing = dialer.wait_open(2)
    talking.answer().wait_hears({Tone.AGENT})

    with stack.without(leader_of(stack, ann.id, "agent")):
        ringing.answer()
        dialer.talk_until(lambda: campaign.status()["state"] == "complete", "the campaign to complete")

    assert sorted(dialer.dialled()) == numbers
    assert sorted(one["address"] for one in campaign.attempts()) == numbers
    assert campaign.results() == {"live": 5, "busy": 6}
