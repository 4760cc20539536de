"""Acceptance checks of CE07, customer authentication in the IVR, over real calls."""

import json

import pytest
from playwright.sync_api import expect

from support.authentication import (
    ACCOUNT,
    ASK_ACCOUNT,
    ASK_PIN,
    IDENTIFIED,
    MISMATCH,
    NAME,
    PIN,
    UNKNOWN,
    VERIFIED,
    Authentication,
    long_code,
)
from support.desktop_page import DesktopPage
from support.events import read_feed
from support.exports import download, start
from support.flow_runs import CONCEALED, step
from support.marker import matches_anywhere
from support.speech_stand_in import sentences
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.fixture
def authentication(ivr, crm):
    return Authentication(ivr, crm)


def identity(attributes):
    return tuple(attributes.get(name) for name in ("authentication", "customerName", "customerIdentifier"))


def expect_on_desktop(people, agent, status):
    desktop = DesktopPage(people.signed_in(agent.user))
    desktop.open(NAME)
    shown = desktop.conversation.get_by_role("region", name="Authentication")
    expect(shown).to_have_text(f"{status}{NAME} · ID c1")


def test_CE07_check_1_a_known_number_is_identified_without_a_question(centre, calls, ivr, authentication, people):
    caller = ivr.call(authentication.line(), authentication.phone)

    assert caller.queued("service")["authenticationMethod"] == "number"

    ann = calls.agent("Ann", centre.id("service"))
    ann.answer()
    expect_on_desktop(people, ann, IDENTIFIED)
    assert caller.transcript() == ivr.speech.spoken() == []


@pytest.mark.main_path
def test_CE07_check_2_the_right_code_verifies_a_known_number(ivr, crm, authentication):
    caller = ivr.call(authentication.line(verifies=True), authentication.phone)

    caller.expect(ASK_PIN).press(f"{PIN}#")

    assert identity(caller.queued("service")) == (VERIFIED, NAME, "c1")
    assert caller.heard() == [ASK_PIN]
    assert crm.requests[-1].json == {"id": "c1", "code": PIN}


def test_CE07_check_3_only_the_line_without_identification_by_number_asks(centre, ivr, crm, authentication):
    line_a, line_b = authentication.line(name="A", by_number=False), authentication.line(name="B")

    first = ivr.call(line_a, authentication.phone).expect(ASK_ACCOUNT)
    assert not crm.requests
    first.call.hang_up()
    second = ivr.call(line_b, authentication.phone)

    [second.id] = centre.conversations(centre.id("service"), 1)
    assert identity(second.queued("service")) == (IDENTIFIED, NAME, "c1")
    assert second.transcript() == second.heard() == []


def test_CE07_check_4_the_right_account_at_the_second_try_identifies(ivr, authentication):
    caller = ivr.call(authentication.line())

    caller.expect(ASK_ACCOUNT).press("9#")
    caller.expect(MISMATCH, ASK_ACCOUNT).press(f"{ACCOUNT}#")

    attributes = caller.queued("service")
    assert identity(attributes) == (IDENTIFIED, NAME, "c1")
    assert (attributes["authenticationMethod"], attributes["authenticationAttempts"]) == ("entered", "2")


def exhaust(caller, question, entries):
    """Answers the question wrongly until the call is in the queue "help", and returns its attributes."""
    for _ in range(entries):
        caller.expect(question).press("9#")
    attributes = caller.queued("help")
    assert caller.heard() == sentences(question, *[MISMATCH, question] * (entries - 1))
    return attributes


def test_CE07_check_5_three_retries_end_in_the_failure_queue(ivr, authentication):
    attributes = exhaust(ivr.call(authentication.line(retries=3)), ASK_ACCOUNT, entries=4)

    assert identity(attributes) == (UNKNOWN, None, None) and attributes["authenticationFailure"] == "identifier"


def test_CE07_check_6_one_retry_means_two_prompts(ivr, authentication):
    attributes = exhaust(ivr.call(authentication.line(retries=1)), ASK_ACCOUNT, entries=2)

    assert (attributes["authentication"], attributes["authenticationAttempts"]) == (UNKNOWN, "2")


def test_CE07_check_7_wrong_codes_reach_the_queue_as_identified_only(ivr, authentication):
    caller = ivr.call(authentication.line(verifies=True, codeRetries=2), authentication.phone)

    attributes = exhaust(caller, ASK_PIN, entries=3)

    assert identity(attributes) == (IDENTIFIED, NAME, "c1") and attributes["authenticationFailure"] == "code"


def test_CE07_check_8_a_caller_who_opts_out_is_not_asked_again(ivr, authentication):
    notice = step("notice", "say", text="We will continue without your account.")
    caller = ivr.call(authentication.line(notice, ivr.transfer("guests"), verifies=True, optOut="notice"))

    caller.expect(ASK_ACCOUNT).press("*")

    attributes = caller.queued("guests")
    assert identity(attributes) == (UNKNOWN, None, None) and attributes["authenticationFailure"] == "optOut"
    assert caller.expect(notice["text"]).heard() == sentences(ASK_ACCOUNT, notice["text"])


def test_CE07_check_9_letters_the_hash_key_alone_and_silence_are_failed_attempts(ivr, crm, authentication):
    silent = ivr.call(authentication.line(name="Impatient", by_number=False, retries=1, timeoutSeconds=1))
    typing = ivr.call(authentication.line(by_number=False))

    typing.expect(ASK_ACCOUNT).press(f"{ACCOUNT}A#")
    typing.expect(MISMATCH, ASK_ACCOUNT).press("#")
    typing.expect(MISMATCH, ASK_ACCOUNT).press(f"{ACCOUNT}#")

    assert typing.queued("service")["authenticationAttempts"] == "3"
    assert silent.queued("help")["authenticationAttempts"] == "2"
    assert silent.heard() == sentences(ASK_ACCOUNT, MISMATCH, ASK_ACCOUNT)
    assert [request.query for request in crm.requests] == [{"account": ACCOUNT}]


@pytest.mark.parametrize("fault", ["error", "slow"])
def test_CE07_check_10_a_failing_back_end_sends_the_caller_to_the_queue(ivr, crm, fault):
    authentication = Authentication(ivr, crm, timeoutSeconds=1)
    crm.fault = fault

    caller = ivr.call(authentication.line(), authentication.phone)

    attributes = caller.queued("help")
    assert identity(attributes) == (UNKNOWN, None, None) and attributes["authenticationFailure"] == "backend"
    caller.call.wait_audio()


def test_CE07_check_11_the_status_follows_the_call_through_two_transfers(centre, calls, ivr, authentication, people):
    caller = ivr.call(authentication.line(verifies=True), authentication.phone).expect(ASK_PIN).press(f"{PIN}#")
    queues = [centre.id("service"), calls.queue("Billing"), calls.queue("Complaints")]
    owner = None

    for name, queue, tone in zip(["Ann", "Bob", "Cy"], queues, [Tone.AGENT, Tone.COLLEAGUE, Tone.PHONE], strict=True):
        agent = calls.agent(name, queue, tone=tone)
        if owner:
            owner.api.post(f"{caller.path}/transfer", {"queue": queue})
        assert agent.answer() == caller.id
        caller.call.wait_hears({tone})
        expect_on_desktop(people, agent, VERIFIED)
        owner = agent

    assert caller.transcript("system") == caller.heard() == [ASK_PIN]


def test_CE07_check_12_typed_codes_are_in_no_log_transcript_or_report(stack, centre, ivr, crm, authentication):
    position = centre.admin.get("/feed", after="now")["next"]
    wrong, right = long_code(), long_code()
    authentication.ada["pin"] = right
    caller = ivr.call(authentication.line(verifies=True), authentication.phone)

    caller.expect(ASK_PIN).press(f"{wrong}#{right}#")
    assert caller.queued("service")["authentication"] == VERIFIED
    caller.call.hang_up()

    assert [request.json["code"] for request in crm.requests[1:]] == [wrong, right]
    assert caller.transcript("customer") == [CONCEALED] * 2
    report = f"/reports/interactions/{caller.id}"
    until(lambda: centre.admin.request("GET", report).is_success, "the call to be reported")
    views = [centre.admin.get(path) for path in (report, caller.path, f"{caller.path}/calls")]
    shown = json.dumps([views, caller.run(), read_feed(centre.admin, after=position)[0]])
    shown += download(centre.admin, start(centre.admin)).decode() + ivr.speech.received
    for code in (wrong, right):
        assert code not in shown and matches_anywhere(stack, code) == []
    assert "the dump" in matches_anywhere(stack, authentication.phone[1:])


def test_the_statistics_equal_a_script_of_calls(centre, other_centre, ivr, crm, authentication):
    check = authentication.step(verifies=True, retries=0, codeRetries=0)
    number = ivr.line(check, step("end", "end"), ivr.transfer("help"))
    known = crm.add_contact("Ben", phone=ivr.calls.outside_number(), pin="1")
    script = [
        (authentication.phone, ASK_PIN, f"{PIN}#"),
        (None, ASK_ACCOUNT, f"{ACCOUNT}#{PIN}#"),
        (known["phone"], ASK_PIN, "9#"),
        (None, ASK_ACCOUNT, "9#"),
        (None, ASK_ACCOUNT, "*"),
    ]

    callers = [ivr.call(number, phone) for phone, _, _ in script]
    for caller, (_, question, keys) in zip(callers, script, strict=True):
        caller.expect(question).press(keys)
    for caller in callers[:2]:
        caller.call.wait_ended()
    for caller in callers[2:]:
        caller.queued("help")
    crm.fault = "error"
    ivr.call(number).queued("help")

    counts = {"calls": 6, "identified": 3, "verified": 2, "byNumber": 2, "contained": 2, "averageAttempts": 0.83}
    failures = {"code": 1, "identifier": 1, "optOut": 1, "backend": 1}
    supervisor, stranger = (each.user("Sue", ["supervisor"]).api for each in (centre, other_centre))
    until_equal(
        lambda: supervisor.get("/authentication-statistics")["items"],
        [{"number": number, **counts, "failures": failures}],
    )
    assert stranger.get("/authentication-statistics")["items"] == []
