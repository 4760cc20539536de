"""The screens that show real calls: the player, the interaction's page, the reports and the health."""

import re
import wave

import pytest
from playwright.sync_api import expect

from support.authentication import ACCOUNT, ASK_ACCOUNT, ASK_PIN, PIN, Authentication
from support.browser import PHONE, assert_accessible
from support.call_pages import CallPage
from support.flow_runs import publish_flow, step
from support.ivr import CORRECT
from support.navigation import choose_page
from support.providers.stripe import VISA
from support.telephony import tones
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.fixture
def sue(centre):
    return centre.user("Sue Park", ["supervisor"])


def let_pass(call, seconds):
    """Waits until the caller has received this much more audio."""
    start = len(call.audio())
    until(lambda: len(call.audio()) - start >= seconds * tones.RATE, f"{seconds} s of audio")


def test_the_health_page_follows_trunks_and_phones(calls, centre, people):
    calls.trunk(centre.id("Carrier"), maximumChannels=30)
    ann = calls.desk_phone(centre.user(centre.id("Ann"), ["agent"]), Tone.AGENT)
    page = people.signed_in(centre.user("Ada", ["admin"]), "/admin/telephony")
    for program in ("Asterisk", "rtpengine"):
        expect(page.get_by_role("region", name=program)).to_contain_text("Running")
    trunk = page.get_by_role("row", name=centre.id("Carrier")).get_by_role("cell")
    expect(trunk).to_have_text([centre.id("Carrier"), "Not checked", "0 of 30"])
    phone = page.get_by_role("row", name=ann.user.name).get_by_role("cell")
    expect(phone).to_have_text([ann.user.name, "Online", "0"])
    calls.call(calls.number(user=ann.id))
    expect(phone).to_have_text([ann.user.name, "Online", "1"])
    assert_accessible(page)


def test_a_trunks_page_shows_why_its_test_call_has_failed(calls, centre, people):
    carrier = calls.trunk(response=403, callerId=calls.number())
    page = people.signed_in(centre.user("Ada", ["admin"]), f"/admin/trunks/{carrier.trunk}")

    page.get_by_role("button", name="Place test call").click()

    expect(page.get_by_text("The test call has failed.")).to_be_visible()
    checks = page.get_by_role("list", name="Checks").get_by_role("listitem")
    expect(checks.first).to_contain_text("The carrier has responded with 403")
    page.get_by_text(re.compile(r"SIP messages \(\d\)")).click()
    page.get_by_text(re.compile("^INVITE sip:")).first.click()
    expect(page.get_by_text("m=audio")).to_be_visible()
    assert_accessible(page)


def test_a_paused_recording_plays_in_parts(calls, centre, ivr, people, sue):
    ann = calls.agent("Ann Lee", ivr.queue)
    call, conversation = calls.connect(ivr.number(recording="announce"), ann)
    for command, state in [("pauseRecording", "paused"), ("resumeRecording", "on")]:
        let_pass(call, 1.5)
        ann.command(command)
        ann.wait_for("recording", state)
    let_pass(call, 1.5)
    call.hang_up()
    until_equal(lambda: len(sue.api.get(f"/conversations/{conversation}/recordings")["items"]), 2)

    screen = CallPage.open(people, sue, conversation)
    page, position = screen.page, screen.page.get_by_role("slider", name="Position")
    expect(position.locator("svg")).to_have_count(4)
    expect(page.get_by_text("Hatched gaps were not recorded")).to_be_visible()
    length = position.get_attribute("aria-valuemax")
    position.press("End")
    expect(position).to_have_attribute("aria-valuenow", length)
    position.press("Home")
    expect(position).to_have_attribute("aria-valuenow", "0")
    position.locator(".recordings-gap").click()
    expect(position).not_to_have_attribute("aria-valuenow", "0")
    position.press("Home")

    screen.field("Speed").select_option("2")
    with page.expect_response(re.compile("/audio$")):
        screen.button("Play").click()
    expect(position).to_have_attribute("aria-valuenow", length)
    expect(screen.button("Play")).to_be_enabled()

    expect(screen.button("Download")).to_have_count(0)
    screen = CallPage.open(people, centre.user("Ada", ["admin"]), conversation)
    page = screen.page
    screen.button("Download").click()
    with page.expect_download() as download:
        page.get_by_role("menuitem", name="Part 2").click()
    assert download.value.suggested_filename == f"{conversation}-call-2.wav"
    with wave.open(str(download.value.path())) as file:
        assert (file.getnchannels(), file.getnframes() > tones.RATE) == (2, True)

    page.reload()
    page.route("**/audio", lambda route: route.fulfill(body="not audio", content_type="audio/wav"))
    screen.button("Play").click()
    expect(page.get_by_role("alert").filter(has_text="The browser cannot play this audio.")).to_be_visible()
    page.set_viewport_size(PHONE)
    assert_accessible(page)

    page = CallPage.open(people, ann.user, conversation).page
    expect(page.get_by_role("table", name="Participants")).to_be_visible()
    expect(page.get_by_role("region", name="Call recording")).to_have_count(0)


def test_an_agents_payment_appears_on_the_interaction_and_in_the_report(calls, centre, ivr, stripe, people, sue):
    application = stripe.application(cardsWithoutCode=["visa"])
    pay = step("pay", "payment", application=application, amount="49.90", reference="Order 7", failure="done")
    flow = publish_flow(centre, pay, step("done", "end"))
    queue = calls.queue("Billing", calls={"secureFlows": [flow]})
    ann = calls.agent("Ann Lee", queue)
    caller = ivr.connect(ivr.number(queue=queue), ann)
    ann.command("startSecureFlow", flow=flow)
    ann.wait_for("secureStage", "number")
    caller.press(VISA, "#", CORRECT, "1240", CORRECT)
    until(lambda: stripe.charges, "the charge")
    ann.phone.wait_hears({Tone.CALLER})
    caller.call.hang_up()

    screen = CallPage.open(people, sue, caller.id)
    expect(screen.names("Call segments")).to_contain_text(["Talk", "Secure IVR", "Talk"])
    facts = ["Paid", "€49.90", "Ending in 4242", "Order 7", stripe.charges[0]["id"], "Ann Lee"]
    expect(screen.section("Card payment").locator("dd")).to_have_text(facts)
    choose_page(screen.page, "Card payments")
    expect(screen.figure_value("Paid in EUR")).to_have_text("€49.90")
    cells = ["Shop", "1", "1", "1", "0", "0", "0", "0", "0", "€49.90"]
    expect(screen.cells("By payment application")).to_have_text(cells)
    assert_accessible(screen.page)


def test_the_authentication_report_counts_calls_that_no_agent_took(centre, ivr, crm, people, sue):
    authenticate = Authentication(ivr, crm).step(verifies=True)
    number = ivr.line(authenticate, step("done", "end"), step("help", "end"))
    verified, unwilling = ivr.call(number), ivr.call(number)
    unwilling.expect(ASK_ACCOUNT).press("*")
    verified.expect(ASK_ACCOUNT).press(ACCOUNT, "#").expect(ASK_PIN).press(PIN, "#")
    CallPage.wait_until_reported(sue, unwilling.id)

    screen = CallPage.open(people, sue, verified.id)
    facts = ["Identified and verified", "Entered identifier", "2"]
    expect(screen.section("Caller authentication").locator("dd")).to_have_text(facts)
    choose_page(screen.page, "Caller authentication")
    cells = [f"{number} Hotline", "2", "50%", "0%", "50%", "50%", "1"]
    expect(screen.cells("By dialled number")).to_have_text(cells)
    expect(screen.page.get_by_role("list", name="Failures by reason")).to_have_text("The caller opted out1")
    assert_accessible(screen.page)
    choose_page(screen.page, "Card payments")
    expect(screen.page.get_by_text("No payments in this period")).to_be_visible()


def test_the_transcript_has_what_the_caller_said(calls, ivr, people, sue):
    queue = calls.queue("Sales", calls={"transcriptionProvider": ivr.provider})
    ann = calls.agent("Ann Lee", queue, tone=None)
    caller = ivr.call(ivr.number(queue=queue))
    ann.answer()
    ann.wait_for("transcription", "on")
    let_pass(caller.call, 1)
    caller.say("Where is my parcel?")
    until(lambda: sue.api.get(f"{caller.path}/spoken-messages")["items"], "the transcription")
    caller.call.hang_up()
    screen = CallPage.open(people, sue, caller.id)
    screen.tab("Transcript")
    expect(screen.page.locator(".message[data-from=customer]")).to_contain_text("Where is my parcel?")
