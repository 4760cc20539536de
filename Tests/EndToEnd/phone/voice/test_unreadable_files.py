"""Files in Asterisk's folder that are damaged, or that a newer release has written."""

import contextlib
import json
import os

import pytest

from support.erasure import wait_for_erasure
from support.feed import refusing, sql
from support.fixtures import own_stack
from support.marker import traces
from support.payments import ASK_NUMBER, AssistedPayment
from support.postgres import frozen
from support.recordings import recordings, unstored_files, wait_until_stored
from support.telephony.tones import Tone
from support.waiting import until, until_equal

stack = own_stack(voice=True, test_clock=True)


def emptied(_):
    return b""


def cut_off(content):
    return content[: len(content) // 2]


def newer(content):
    return json.dumps(json.loads(content) | {"version": 2}).encode()


@pytest.fixture(autouse=True)
def no_earlier_calls(stack):
    until_equal(lambda: stack.admin.get("/telephony/health")["calls"], 0)
    wait_until_stored(stack)


def spoil(stack, change, pattern="calls/*.json"):
    """Changes the files, and returns their new contents by name."""
    files = list(stack.directory.glob(f"voice/{pattern}"))
    for file in files:
        file.write_bytes(change(file.read_bytes()))
    assert files
    return {file.name: file.read_bytes() for file in files}


def set_aside(stack, name="*"):
    return list(stack.directory.glob(f"voice/unreadable/*/{name}"))


def assert_kept_and_named(stack, contents, cause):
    for name, content in contents.items():
        until(lambda name=name: name in alert_text(stack), f"an alert about {name}")
        assert [file.read_bytes() for file in set_aside(stack, name)] == [content]
        assert any(name in line and cause in line for line in (stack.directory / "apps.log").read_text().splitlines())


def alert_text(stack):
    return " ".join(alert["detail"] for alert in stack.admin.get("/alerts")["items"] if "resolvedAt" not in alert)


@pytest.mark.parametrize(
    ("change", "cause"), [(emptied, "not the expected JSON"), (newer, "It has version 2")], ids=["empty", "newer"]
)
def test_a_talking_and_a_waiting_caller_keep_their_conversations(stack, calls, centre, ivr, change, cause):
    number, ann = ivr.number(recording="announce"), calls.agent("Ann", ivr.queue)
    call, conversation = calls.connect(number, ann)
    waiting = calls.call(number)
    next_conversation = calls.wait_queued(waiting)["id"]

    with stack.without("apps"):
        contents = spoil(stack, change)

    assert stack.admin.get("/telephony/health")["calls"] == 2
    assert_kept_and_named(stack, contents, cause)
    assert {json.loads((stack.directory / "voice/calls" / name).read_text())["version"] for name in contents} == {1}
    centre.connect(ann.user)
    assert (ann.call()["conversation"], ann.call()["recording"]) == (conversation, "on")
    call.wait_hears({Tone.AGENT})
    ann.api.post(f"/conversations/{conversation}/hold")
    ann.phone.wait_hears(set())
    assert recordings(centre.admin, conversation, 1)[0].tones() == [{Tone.CALLER}, {Tone.AGENT}]
    # She can still be on queue after the restart, and the waiting caller would then ring as soon as this call ends.
    ann.user.go_off_queue()
    call.hang_up()
    ann.phone.wait_ended()
    ann.go_on_queue()
    assert ann.answer() == next_conversation
    waiting.wait_hears({Tone.AGENT})
    [record] = centre.admin.get(f"/conversations/{conversation}/calls")["calls"]
    assert [segment["kind"] for segment in record["segments"]][-2:] == ["talk", "hold"]


def test_a_held_outgoing_call_and_a_direct_call_continue(stack, calls, centre):
    outside, queue = calls.trunk("Outside", tone=Tone.OUTSIDE), calls.queue()
    calls.route(outside)
    ann, bob = calls.agent("Ann", queue), calls.agent("Bob", tone=Tone.COLLEAGUE)
    conversation = ann.api.post("/phone/calls", {"to": calls.outside_number(), "queue": queue})["conversation"]
    ann.phone.answer()
    ann.phone.wait_hears({Tone.OUTSIDE})
    ann.api.post(f"/conversations/{conversation}/hold")
    ann.phone.wait_hears(set())
    direct = calls.call(calls.number(user=bob.id))
    bob.phone.answer()
    direct.wait_hears({Tone.COLLEAGUE})

    with stack.without("apps"):
        spoil(stack, cut_off)

    ann.wait_for("state", "held")
    ann.api.post(f"/conversations/{conversation}/resume")
    ann.phone.wait_hears({Tone.OUTSIDE})
    bob.wait_for("state", "connected")
    direct.wait_hears({Tone.COLLEAGUE})
    direct.hang_up()
    bob.phone.wait_ended()


def test_a_card_entry_is_stopped_and_a_caller_without_a_conversation_starts_again(stack, ivr, stripe):
    assisted = AssistedPayment(ivr, stripe.application())
    payer = assisted.start().expect(ASK_NUMBER)
    asked = ivr.call(ivr.number(recording="ask")).expect("May we record this call?")

    with stack.without("apps"):
        spoil(stack, emptied)

    asked.expect("May we record this call? To agree, press 1.").press("2")
    ivr.calls.wait_queued(asked.call)
    payer.expect("The secure entry has stopped.")
    assisted.wait_resumed()


def test_a_newer_recording_and_detail_are_kept_and_can_be_put_back(stack, calls, centre, ivr):
    call, conversation = calls.connect(ivr.number(recording="announce"), calls.agent("Ann", ivr.queue))
    [server] = [child for child in stack.process("apps").children() if child.name() == "postgres"]
    with contextlib.ExitStack() as outage:
        with frozen(server):
            call.hang_up()
            until(lambda: not any(stack.directory.glob("voice/calls/*")), "the call to end")
            outage.enter_context(stack.without("apps"))
        originals = {file: file.read_bytes() for file in unstored_files(stack)}
        contents = spoil(stack, newer, "spool/recording/*.json") | spoil(stack, newer, "spool/recording/*.detail")

    assert_kept_and_named(stack, contents, "It has version 2")
    for file in sorted(originals, key=lambda file: file.suffix != ".ulaw"):
        [kept] = set_aside(stack, file.name)
        if file.name in contents:
            kept.write_bytes(originals[file])
        kept.rename(file)

    assert recordings(centre.admin, conversation, 1)[0].tones() == [{Tone.CALLER}, {Tone.AGENT}]
    until(lambda: centre.admin.get("/call-details", number=call.caller)["items"], "the call's detail")


def test_a_file_found_after_an_erasure_is_kept_only_if_it_was_written_later(stack, centre):
    number = "+14155550177"
    customer = centre.customer("Zoe", phones=[number])
    wait_for_erasure(stack.admin, stack.api("compliance").delete(f"/customers/{customer}"))
    stack.advance(seconds=5)

    with stack.without("apps"):
        for name in ("earlier", "later"):
            (stack.directory / f"voice/calls/{name}.json").write_text(json.dumps([number]))
        os.utime(stack.directory / "voice/calls/earlier.json", (0, 0))

    until(lambda: "later.json" in alert_text(stack), "the alert")
    until_equal(lambda: list(stack.directory.glob("voice/**/earlier.json")), [])
    assert set_aside(stack, "later.json")


def test_a_kept_file_is_deleted_with_its_customer_or_after_a_week(stack, calls, centre, ivr):
    call, conversation = calls.connect(ivr.number(recording="announce"), calls.agent("Ann", ivr.queue))
    with stack.without("apps"):
        call.hang_up()
        [name] = spoil(stack, newer)
        (stack.directory / "voice/calls/stray.json").write_text("[]")
    centre.wait_for_state(conversation, "ended")
    until(lambda: name in alert_text(stack), "the alert")
    folder = set_aside(stack, name)[0].parent
    assert sorted(file.suffix for file in folder.iterdir()) == [".json", ".ulaw", ".ulaw"]

    path = f"/customers/{centre.conversation(conversation)['customerId']}"
    with refusing(stack, "DELETE ON set_aside_files", "true"):
        operation = f"/cluster/operations/{stack.api('compliance').delete(path)['id']}"
        postponed = "SELECT id FROM jobs WHERE kind = 'erasure.confirm' AND run_at > now()"
        until(lambda: sql(stack, postponed), "the confirmation to wait for the sweep")
        assert stack.admin.get(operation)["awaiting"] == ["tandem-apps"]

    until_equal(lambda: stack.admin.get(operation)["state"], "done")
    assert not folder.exists()
    assert "set_aside_files" not in traces(stack, call.caller)
    assert set_aside(stack, "stray.json")
    stack.advance(hours=7 * 24 + 1)
    until(lambda: "unreadable" not in alert_text(stack), "the alert to be resolved")
    assert set_aside(stack) == []
