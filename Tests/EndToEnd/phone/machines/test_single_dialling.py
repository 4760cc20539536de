"""Callbacks, previews and users' calls are dialled once, whichever machines get the event or the click."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from support.feed import pausing, sql
from support.machine_calls import agent_on_all_machines, leader_of, origin
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.voice_machines import voice_cluster
from support.waiting import until, until_equal

stack = voice_cluster(2)


@pytest.fixture
def ann(calls, dialer):
    dialer.response = RING
    return agent_on_all_machines(calls, "Ann", dialer.queue)


def click_everywhere(stack, agent, body):
    """Sends two requests to each machine at once, and returns their statuses."""
    clients = [agent.user.sign_in(machine.url) for machine in stack.machines] * 2
    with ThreadPoolExecutor(len(clients)) as pool:
        return sorted(pool.map(lambda api: api.request("POST", "/phone/calls", body).status_code, clients))


def talk(dialer, number):
    call = dialer.call_to(number)
    call.answer().wait_hears({Tone.AGENT})
    call.hang_up()
    return call


def outcomes(centre, callback):
    return [attempt["outcome"] for attempt in centre.conversation(callback)["callback"]["attempts"]]


@pytest.mark.parametrize("fault", [None, "kill", "freeze"])
def test_an_accepted_callback_is_dialled_once(stack, centre, dialer, ann, fault):
    [number] = dialer.numbers(1)
    callback = centre.integration.post("/callbacks", {"queue": dialer.queue, "number": number})["id"]
    chosen, other = stack.machines
    if fault:
        stack.drain(other.name)
        until_equal(lambda: stack.listed(other)[other.name]["state"], "drained")
        getattr(chosen, fault)()

    assert ann.accept_callback() == callback

    dialer.call_to(number)
    # The returning machine finds a callback that is being dialled.
    stack.repair()
    call = talk(dialer, number)
    centre.wait_for_state(callback, "ended")
    assert (dialer.dialled(), outcomes(centre, callback)) == ([number], ["connected"])
    assert not fault or origin(stack, call) is other


def test_a_preview_is_dialled_once_after_clicks_on_all_machines(stack, dialer, ann):
    [number] = dialer.numbers(1)
    campaign = dialer.campaign([number], "preview").start()

    statuses = click_everywhere(stack, ann, {"conversation": dialer.preview(ann).conversation})

    dialer.call_to(number)
    dialer.wait_round()
    talk(dialer, number)
    campaign.wait_results(live=1)
    assert (statuses, dialer.dialled()) == ([201, 409, 409, 409], [number])


def test_a_preview_that_another_machine_dials_keeps_its_attempt(stack, dialer, ann):
    [number] = dialer.numbers(1)
    campaign = dialer.campaign([number], "preview").start()
    [other] = [machine for machine in stack.machines if machine is not leader_of(stack)]

    ann.user.sign_in(other.url).post("/phone/calls", {"conversation": dialer.preview(ann).conversation})

    assert origin(stack, dialer.call_to(number)) is other
    dialer.wait_round()
    assert campaign.results() == {}
    talk(dialer, number)
    campaign.wait_results(live=1)


@pytest.mark.parametrize("has_queue", [True, False])
def test_a_number_is_dialled_once_after_clicks_on_all_machines(stack, dialer, ann, has_queue):
    [number] = dialer.numbers(1)

    statuses = click_everywhere(stack, ann, {"to": number} | ({"queue": dialer.queue} if has_queue else {}))

    talk(dialer, number)
    until(lambda: not ann.api.get("/phone")["calls"], "the call to end")
    assert (statuses, dialer.dialled()) == ([201, 409, 409, 409], [number])


def test_a_request_to_an_instance_without_calls_is_performed_by_one_machine(stack, dialer, ann):
    [number] = dialer.numbers(1)
    ann.api.post("/phone/calls", {"to": number})
    call = dialer.call_to(number).answer()
    call.wait_hears({Tone.AGENT})
    commands = f"/phone/calls/{ann.api.get('/phone')['calls'][0]['id']}/commands"
    blocked = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE '%phone_requests%'"

    # One machine is about to take the request, and the other has seen it too.
    with ThreadPoolExecutor(1) as pool, pausing(stack, "UPDATE OF request ON phone_requests") as wait_paused:
        sent = pool.submit(ann.api.post, commands, {"action": "keys", "keys": "7"})
        wait_paused()
        until_equal(lambda: sql(stack, blocked), ["1"])
    sent.result()
    ann.api.post(commands, {"action": "keys", "keys": "#"})

    until(lambda: "#" in call.received_digits(), "the last key")
    assert call.received_digits() == "7#"
    call.hang_up()
