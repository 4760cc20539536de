"""OP07, unified communications integration: transfers between Tandem and a second SIP server."""

import pytest
from playwright.sync_api import expect

from support.flow_runs import publish_flow, step
from support.ivr import PATIENT
from support.phone_page import PhonePage
from support.telephony.pbx import OWN_TONE
from support.telephony.tones import Tone, wait_all_hear
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.fixture
def queue(calls):
    """It allows no transfers to outside numbers, so only a colleague can get its calls."""
    return calls.queue(callback={"enabled": False})


@pytest.fixture
def ann(calls, queue):
    return calls.agent("Ann", queue)


@pytest.fixture
def hotline(calls, queue):
    return calls.number(queue=queue)


@pytest.fixture
def erin(platform, pbx):
    """The other system's user, who is in the directory."""
    erin = platform.add("Erin Cole", pbx.user_number, department="Legal")
    platform.connect()
    return erin


def expect_talk(one, other):
    """`one` is a phone. `other` is a phone or the caller."""
    wait_all_hear((one, {getattr(other, "tone", Tone.CALLER)}), (other, {one.tone}))


def transfer_in_desktop(desktop, name):
    desktop.act("Transfer")
    dialog = desktop.page.get_by_role("dialog")
    dialog.get_by_role("tab", name="Head office").click()
    dialog.get_by_role("option", name=name).click()
    dialog.get_by_role("button", name="Transfer now").click()


def test_OP07_check_3_a_flow_transfers_a_caller_to_the_other_system(calls, centre, pbx, queue):
    steps = step("expert", "forward", number=pbx.user_number, failure="agent"), step("agent", "transfer", queue=queue)

    call = calls.call(calls.number(queue=queue, flow=publish_flow(centre, *steps)))

    assert pbx.phone.wait_ringing() == call.caller
    expect_talk(pbx.phone.answer(), call)
    conversation = calls.conversation_of(call)
    centre.wait_for_state(conversation, "ended")
    [run] = centre.admin.get("/flow-runs", conversation=conversation)["items"]
    assert run["state"] == "completed"
    pbx.phone.hang_up()
    call.wait_ended()


def test_OP07_check_3_a_user_of_the_other_system_transfers_warm_to_a_user(calls, colleagues, pbx, erin):
    bob = colleagues.user("Bob")
    call = pbx.carrier.call(calls.outside_number(), pbx.user_number)
    expect_talk(pbx.phone.answer(), call)

    pbx.consult(bob.extension)

    assert bob.phone.wait_ringing() == pbx.user_number
    expect_talk(bob.phone.answer(), pbx.phone)
    assert bob.call()["name"] == erin.name
    call.wait_hears(set())
    pbx.phone.hang_up()
    expect_talk(bob.phone, call)
    call.hang_up()
    bob.phone.wait_ended()
    pbx.wait_idle()


def test_OP07_check_3_the_other_systems_menu_leads_to_a_menu_and_an_agent(calls, centre, pbx, queue, ann):
    calls.prompt("Choose a team.", seconds=1)
    sales, options = calls.queue("Sales"), [{"label": "Sales", "next": "sales"}, {"label": "Support", "next": "agent"}]
    menu = step("menu", "menu", text="Choose a team.", options=options, invalid="sales", **PATIENT)
    flow = publish_flow(centre, menu, step("sales", "transfer", queue=sales), step("agent", "transfer", queue=queue))
    pbx.offer(calls.number(queue=sales, flow=flow))
    call = pbx.carrier.call(calls.outside_number(), pbx.menu_number)
    call.wait_hears({OWN_TONE})

    call.press("1")
    until(lambda: Tone.PROMPT in call.heard_tones(), "Tandem's menu")
    call.press("2")

    conversation = centre.conversation(ann.answer())
    assert (conversation["queue"], conversation["customer"]["phone"]) == (queue, call.caller)
    expect_talk(ann.phone, call)
    ann.phone.hang_up()
    call.wait_ended()
    pbx.wait_idle()


def test_OP07_check_3_an_agent_transfers_warm_to_the_other_system(calls, centre, pbx, erin, hotline, ann):
    call, conversation = calls.connect(hotline, ann)

    ann.command("consult", number=erin.number)

    expect_talk(pbx.phone.answer(), ann.phone)
    call.wait_hears(set())
    ann.command("completeTransfer")
    ann.phone.wait_ended()
    expect_talk(pbx.phone, call)
    until_equal(lambda: centre.conversation(conversation)["state"] in ("wrapUp", "ended"), True)
    assert ann.api.get("/phone")["calls"] == []
    call.hang_up()
    pbx.phone.wait_ended()


def test_OP07_check_4_the_agent_is_told_of_a_busy_user_and_keeps_the_caller(
    calls, centre, people, pbx, erin, hotline, ann
):
    call, conversation = calls.connect(hotline, ann)
    desktop = PhonePage(people, ann.user)
    desktop.open(call.caller)

    transfer_in_desktop(desktop, erin.name)
    pbx.phone.reject()

    expect(desktop.page.get_by_text("The number is busy.")).to_be_visible()
    centre.wait_for_state(conversation, "connected")
    expect_talk(ann.phone, call)


def test_OP07_check_5_without_its_source_presence_is_unknown_and_transfers_work(
    calls, platform, pbx, erin, hotline, ann
):
    assert platform.presence(ann) == {erin.name: "available"}
    platform.fault = lambda request: 503
    call, _ = calls.connect(hotline, ann)

    until_equal(lambda: platform.presence(ann), {erin.name: "unknown"})

    ann.command("transfer", number=platform.entries(ann)[0]["number"])
    expect_talk(pbx.phone.answer(), call)
    ann.phone.wait_ended()


def test_OP07_check_7_a_cancelled_warm_transfer_reunites_agent_and_caller(calls, centre, pbx, erin, hotline, ann):
    call, conversation = calls.connect(hotline, ann)
    ann.command("consult", number=erin.number)
    pbx.phone.answer().wait_hears({Tone.AGENT})
    centre.wait_for_state(conversation, "held")

    ann.command("dropGuest")

    pbx.phone.wait_ended()
    expect_talk(ann.phone, call)
    centre.wait_for_state(conversation, "connected")


@pytest.mark.main_path
def test_OP07_check_8_the_interaction_shows_both_legs_of_a_transfer(calls, centre, pbx, erin, hotline, ann):
    supervisor = centre.user("Sam", ["supervisor"]).api
    call, conversation = calls.connect(hotline, ann)

    ann.command("transfer", number=erin.number)
    pbx.phone.answer().wait_hears({Tone.CALLER})
    ann.phone.wait_ended()
    pbx.phone.hang_up()

    def ended_call():
        return [each for each in supervisor.get(f"/conversations/{conversation}/calls")["calls"] if "endedAt" in each]

    [record] = until(ended_call, "the end of the call")
    customer, agent, guest = record["participants"]
    assert (customer["number"], agent["user"]) == (call.caller, ann.id)
    assert (guest["role"], guest["name"], guest["number"]) == ("guest", erin.name, erin.number)
    assert agent["joinedAt"] < guest["joinedAt"] <= agent["leftAt"] < guest["leftAt"]
    steps = ["Ann accepted", f"Erin Cole, {erin.number} answered", f"Erin Cole, {erin.number} left the call"]

    def timeline():
        events = supervisor.request("GET", f"/reports/interactions/{conversation}").json().get("timeline", [])
        return [event["text"] for event in events if event["text"] in steps]

    until_equal(timeline, steps)


def test_OP07_check_9_a_transfer_without_a_trunk_fails_with_a_clear_text(calls, centre, people, platform, hotline, ann):
    erin = platform.add("Erin Cole", calls.outside_number())
    platform.connect()
    call, conversation = calls.connect(hotline, ann)
    desktop = PhonePage(people, ann.user)
    desktop.open(call.caller)

    transfer_in_desktop(desktop, erin.name)

    expect(desktop.page.get_by_role("dialog")).to_contain_text(f"No number plan allows calls to {erin.number}.")
    desktop.page.keyboard.press("Escape")
    trunk = calls.trunk("Head office")
    calls.route(trunk)
    path = f"/trunks/{trunk.trunk}"
    centre.admin.put(path, centre.admin.get(path) | {"enabled": False})
    transfer_in_desktop(desktop, erin.name)
    expect(desktop.page.get_by_text("The call could not be connected: no trunk or phone is available.")).to_be_visible()
    centre.wait_for_state(conversation, "connected")
    expect_talk(ann.phone, call)
