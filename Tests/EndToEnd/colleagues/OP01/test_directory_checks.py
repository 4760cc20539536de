"""OP01, business communications: finding people in the directory, and users who leave it."""

import pytest
from playwright.sync_api import expect

from support.accounts import USERS, Directory
from support.browser import assert_accessible
from support.colleagues import wait_together
from support.telephony.tones import Tone, tone
from support.users import User
from support.waiting import until_equal

pytestmark = pytest.mark.voice

QUESTION = "Who are you calling?"
ENTERPRISE = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"


def test_OP01_check_4_a_search_by_skill_shows_the_expert_with_presence(centre, colleagues, people):
    bob = colleagues.user("Bob Meier", department="Finance", title="Adviser", expertise=["Tax", "Customs"])
    colleagues.user("Cleo Diaz", None, department="Legal", expertise=["Contracts"])
    page = people.signed_in(centre.agent("Ann Lee"), "/directory")
    entries = page.get_by_role("list", name="Colleagues").get_by_role("listitem")
    expect(entries.filter(has_text="Cleo Diaz")).to_be_visible()

    page.get_by_role("searchbox").fill("tax")

    expect(entries).to_have_count(1)
    for text in ("Bob Meier", "Finance", "Tax", bob.extension, "Available"):
        expect(entries).to_contain_text(text)
    assert_accessible(page)


def test_OP01_check_7_a_spoken_name_reaches_its_user_and_an_unknown_one_the_operator(colleagues, ivr):
    john, operator = colleagues.user("John Smith"), colleagues.user("Olga Berg", Tone.AGENT)
    colleagues.user("Joan Weber", None)
    number = colleagues.attendant(operator.extension, ivr.provider, question=QUESTION)
    ivr.speech.meanings = {Tone.PHONE: "I'd like to speak to Jon Smyth, please.", Tone.OUTSIDE: "Quentin Zapata"}
    # A slow machine must not turn an answer into silence.
    ivr.speech.durations[QUESTION] = 30

    def answer(caller, voice):
        count = len(ivr.speech.transcribed())
        return caller.utter(tone(voice, 0.5)).repeat_until(lambda: len(ivr.speech.transcribed()) > count)

    known = ivr.call(number).expect(QUESTION)
    answer(known, Tone.PHONE).expect("Connecting you to John Smith.")
    assert john.phone.wait_ringing() == known.call.caller
    john.phone.answer()
    known.call.wait_hears({Tone.COLLEAGUE})

    unknown = ivr.call(number).expect(QUESTION)
    answer(unknown, Tone.OUTSIDE).expect("Sorry, I could not find that person.", QUESTION)
    assert operator.phone.history() == []
    answer(unknown, Tone.OUTSIDE).expect("Connecting you to the operator.")
    operator.phone.answer()
    unknown.call.wait_hears({Tone.AGENT})


def test_OP01_check_11_a_removed_users_numbers_are_free_and_treated_as_configured(calls, centre, colleagues):
    scim, ann = Directory(centre), colleagues.user("Ann", Tone.AGENT)
    centre.create("group-mappings", centre.id("Staff"), roles=["businessUser"], divisions=[centre.division])
    id = scim.user(centre.email("bob"), displayName="Bob", title="Adviser", **{ENTERPRISE: {"department": "Finance"}})
    scim.group(centre.id("Staff"), id)
    bob = colleagues.equip(User(centre.url, id, "Bob"), None)
    calls.prompt("Bob has left.")
    announced = calls.number("Announced", user=id, unassignedMessage="Bob has left.")
    forwarded = calls.number("Forwarded", user=id, unassignedForward=ann.extension)
    colleagues.ring_group(ann, bob, voicemailUser=id)
    assert colleagues.entry(bob, ann).items() >= {"name": "Bob", "title": "Adviser", "department": "Finance"}.items()
    colleagues.wait_greeted(calls.call(announced))

    scim.send("DELETE", f"{USERS}/{id}", status=204)

    until_equal(lambda: centre.admin.get(f"/ring-groups/{centre.id('Accounts')}")["members"], [ann.id])
    for name in ("Number of Bob", "Extension of Bob", "Announced", "Forwarded"):
        assert "user" not in centre.admin.get(f"/phone-numbers/{centre.id(name)}")
    assert ann.api.get("/directory", users=id)["items"] == []
    refused, told, passed_on = (calls.call(number) for number in (bob.number, announced, forwarded))
    assert refused.wait_ended() == 404
    told.wait_heard(Tone.PROMPT)
    told.wait_ended()
    ann.phone.answer()
    wait_together(passed_on, ann)
    ann.phone.hang_up()
    calls.number("Number of Bob", number=bob.number, user=ann.id)
    call = calls.call(bob.number)
    assert ann.phone.wait_ringing() == call.caller
