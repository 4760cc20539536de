"""Acceptance checks of what is recorded, kept and played, with real calls."""

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.call_pages import CallPage
from support.feed import sql
from support.flow_runs import step
from support.marker import stored_files
from support.notifications import signing_mailbox
from support.queue_flows import END, choose_flows, waiting_flow
from support.recorded_calls import exported_files, recorded_call
from support.recordings import listed, recordings, unstored_files, wait_until_stored
from support.survey_links import survey_action
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice

BOTH_SIDES = [{Tone.CALLER}, {Tone.AGENT}]


@pytest.fixture
def mail(centre):
    with signing_mailbox(centre, centre.queue("Mail")) as mail:
        yield mail


@pytest.fixture
def ann(calls, ivr):
    return calls.agent("Ann", ivr.queue)


@pytest.mark.main_path
def test_WE01_check_1_a_queue_call_is_recorded_but_internal_and_direct_calls_are_not(
    stack, centre, calls, ivr, quality, ann
):
    bob = calls.agent("Bob", tone=Tone.COLLEAGUE, on_queue=False)
    wait_until_stored(stack)

    ann.phone.dial(calls.extension(bob, recording="announce"))
    bob.phone.answer()
    bob.phone.wait_hears({Tone.AGENT})
    assert ann.call()["recording"] == bob.call()["recording"] == "off" and not unstored_files(stack)
    ann.phone.hang_up()
    bob.phone.wait_ended()

    direct = calls.call(calls.number("Direct", user=bob.id, recording="announce"))
    bob.phone.answer()
    direct.wait_hears({Tone.COLLEAGUE})
    assert bob.call()["recording"] == "off" and not unstored_files(stack)
    direct.hang_up()

    conversation, recording = recorded_call(ivr, ann)

    interaction = quality.interaction(conversation)
    assert quality.search() == [interaction["id"]]
    assert quality.detail(interaction)["recordings"] == [recording.details["id"]]
    [played] = recordings(centre.user("Sue", ["supervisor"]).api, conversation, 1)
    assert played.tones() == BOTH_SIDES


def test_WE01_check_2_a_caller_who_refuses_is_not_recorded_and_one_who_agrees_is(stack, centre, ivr, quality, ann):
    number = ivr.number(recording="ask")

    def call(key):
        caller = ivr.call(number, tone=Tone.CALLER).expect("May we record this call? To agree, press 1.").press(key)
        ann.answer()
        caller.call.wait_hears({Tone.AGENT})
        ann.phone.wait_hears({Tone.CALLER})
        caller.call.hang_up()
        return quality.interaction(caller.id)

    refusal, consent = call("2"), call("1")

    [recording] = recordings(centre.admin, consent["conversation"], 1)
    assert recording.tones() == BOTH_SIDES
    wait_until_stored(stack)
    assert listed(centre.admin, refusal["conversation"]) == quality.detail(refusal)["recordings"] == []


def test_WE01_check_4_deletion_wins_over_retention_evaluation_survey_and_export(
    stack, centre, calls, ivr, quality, mail, ann
):
    evaluation = {"form": quality.form(), "evaluators": [quality.evaluator().id]}
    actions = {"retain": {"days": 30}, "export": True, "evaluation": evaluation, "survey": survey_action(quality, mail)}
    keep = quality.policy("Keep", order=1, **actions)
    delete = quality.policy("Delete", order=2, delete=True, criteria={"queues": [ivr.queue]})
    phone = calls.outside_number()
    centre.customer("Zoe", phones=[phone], emails=[centre.email("zoe")])
    until(lambda: centre.admin.get("/customers", phone=phone)["items"], "the number to be known")

    caller = ivr.connect(ivr.number(recording="announce"), ann, phone)
    ann.command("pauseRecording")
    [first] = recordings(centre.admin, caller.id, 1)
    ann.command("resumeRecording")
    until(lambda: unstored_files(stack), "the recording to resume")
    caller.call.hang_up()

    deleted = quality.interaction(caller.id)
    assert deleted["policies"] == [keep, delete]
    quality.wait_for(deleted, "storage", "deleted")
    wait_until_stored(stack)
    recordings(centre.admin, caller.id, 0)
    refused(centre.admin.request("GET", first.path), 404)
    assert stored_files(stack, first.details["id"]) == []

    # A later interaction that only the first policy matches gets all of its actions.
    other = calls.queue("Other")
    centre.admin.put(f"/queues/{other}/members/{ann.id}", {})
    conversation, _ = recorded_call(ivr, ann, phone, name="Other", queue=other)
    kept = quality.interaction(conversation)
    until(lambda: exported_files(stack, conversation), "the export")
    mail.expect(1)
    assert [each["interaction"] for each in quality.evaluations()] == [kept["id"]]
    assert [each["interaction"] for each in quality.admin.api.get("/survey-responses")["items"]] == [kept["id"]]
    assert exported_files(stack, caller.id) == []
    assert [action for user, action, _ in quality.audit(caller.id) if user == "policy"] == ["delete"]


def test_WE01_check_14_playback_and_download_without_the_right_are_refused_and_audited(centre, ivr, quality, ann):
    conversation, recording = recorded_call(ivr, ann)
    rita, eve, carl = centre.user("Rita", ["reporting"]), quality.evaluator(), centre.user("Carl", ["compliance"])
    attempts = [
        (user, purpose, is_refused)
        for user, refusals in [(rita, (True, True)), (ann, (True, True)), (eve, (False, True)), (carl, (False, False))]
        for purpose, is_refused in zip(("play", "download"), refusals, strict=True)
    ]

    for user, purpose, is_refused in attempts:
        response = user.api.request("GET", recording.path, params={"purpose": purpose})
        if is_refused:
            refused(response, 403)
        else:
            assert response.content.startswith(b"RIFF")

    entries = carl.api.get("/recording-audit", conversation=conversation)["items"][: len(attempts)]
    assert [(each["user"], each["action"], each["refused"]) for each in reversed(entries)] == [
        (user.id, purpose, is_refused) for user, purpose, is_refused in attempts
    ]
    assert {each["recording"] for each in entries} == {recording.details["id"]}
    refused(rita.api.request("GET", "/recording-audit"), 403)


def test_WE01_check_17_a_flow_turns_recording_and_transcription_on_and_off(stack, centre, calls, ivr, quality, people):
    plain = calls.queue("Plain", afterContactWork="none")
    transcribed = calls.queue("Transcribed", calls={"transcriptionProvider": ivr.provider}, afterContactWork="none")
    ann = calls.agent("Ann", plain, transcribed)
    ivr.speech.meanings[Tone.CALLER] = "My parcel"
    quality.policy(retain={"days": 30})
    quality.program(provider=ivr.provider)

    def talk(queue, announced, **change):
        steps = step("set", "recording", **change), step("agent", "transfer", queue=queue)
        name = "-".join(change.values())
        caller = ivr.connect(ivr.line(*steps, name=name, recording=announced), ann)
        return caller, (ann.call()["recording"], ann.call()["transcription"])

    def spoken(caller):
        return centre.admin.get(f"{caller.path}/spoken-messages")["items"]

    caller, shown = talk(plain, "off", recording="on", transcription="on")
    assert shown == ("on", "on") and "recorded" in caller.heard()[0]
    caller.call.hang_up()
    assert recordings(centre.admin, caller.id, 1)[0].tones() == BOTH_SIDES
    assert "My parcel" in [line["text"] for line in until(lambda: spoken(caller), "the transcript")]

    private, shown = talk(transcribed, "announce", transcription="off")
    assert shown == ("on", "off")
    private.call.hang_up()
    recordings(centre.admin, private.id, 1)

    # Neither the number, nor the next queue's flow and settings, undo a refusal.
    again = step("again", "recording", recording="on", transcription="on", refused="told")
    choose_flows(
        centre,
        transcribed,
        waitingFlow=waiting_flow(centre, again, END, step("told", "say", text="Private.", next="end")),
    )
    refusing, shown = talk(plain, "announce", recording="refused")
    assert shown == ("refused", "off")
    ann.user.go_off_queue()
    ann.api.post(f"{refusing.path}/transfer", {"queue": transcribed})
    refusing.expect("Private.")
    bob = calls.agent("Bob", transcribed, tone=Tone.COLLEAGUE)
    bob.answer()
    refusing.call.wait_hears({Tone.COLLEAGUE})
    assert (bob.call()["recording"], bob.call()["transcription"]) == ("refused", "off")
    refusing.call.hang_up()

    interaction = quality.interaction(refusing.id)
    wait_until_stored(stack)
    assert quality.detail(interaction)["recordings"] == spoken(refusing) == spoken(private) == []
    analysed = f"SELECT analysed >= revision FROM quality_interactions WHERE conversation = '{private.id}'"
    until(lambda: sql(stack, analysed) == ["t"], "the analysis")
    assert quality.detail(quality.interaction(private.id))["lines"] == []
    screen = CallPage.open(people, centre.user("Sue", ["supervisor"]), refusing.id)
    expect(screen.page.get_by_text("Recording refused")).to_be_visible()
