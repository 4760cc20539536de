"""OP07, unified communications integration: another system's users and their presence in the directory."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture
def ann(centre):
    return centre.agent("Ann Lee")


@pytest.mark.main_path
def test_OP07_check_1_a_user_in_scim_is_found_by_name_after_one_sync(platform, ann):
    erin = platform.add("Erin Müller", department="Legal", title="Counsel")
    platform.add("Omar Haddad")

    assert platform.connect()["users"] == 2

    found = ann.api.get("/directory", q="erin muller")
    assert found["systems"] == [{"id": platform.id, "name": "Head office", "platform": "other"}]
    [entry] = found["items"]
    details = [entry[field] for field in ("name", "system", "number", "department", "title")]
    assert details == ["Erin Müller", platform.id, erin.number, "Legal", "Counsel"]


def test_OP07_check_2_a_change_of_presence_is_shown_within_10_seconds(stack, people, platform, ann):
    erin = platform.add("Erin Cole", department="Legal", title="Counsel")
    platform.connect()
    page = people.signed_in(ann, "/directory")
    page.get_by_role("tab", name="Head office").click()
    expect(page.get_by_text("Available on Head office")).to_be_visible()
    expect(page.get_by_text(erin.number).first).to_be_visible()
    assert_accessible(page)

    erin.status = "InACall"

    # The server reads it again after 4 seconds, and the page every 4 seconds.
    stack.advance(seconds=4)
    assert platform.presence(ann) == {"Erin Cole": "onCall"}
    expect(page.get_by_text("On a call on Head office")).to_be_visible()


def test_OP07_check_6_a_user_who_is_removed_in_scim_disappears(stack, platform, ann):
    erin, omar, _ = platform.add("Erin Cole"), platform.add("Omar Haddad"), platform.add("Pia Lund")
    platform.connect(syncMinutes=5)
    assert platform.names(ann) == ["Erin Cole", "Omar Haddad", "Pia Lund"]

    platform.people.remove(erin)
    omar.is_active = False
    stack.advance(minutes=6)

    until_equal(lambda: platform.names(ann), ["Pia Lund"])


def test_OP07_check_10_a_malformed_user_is_listed_and_the_others_sync(platform, ann):
    platform.add("Erin Cole")
    platform.add("Bad Number", "ask reception")
    platform.add("Bad List", changes={"phoneNumbers": "+4930123456"})
    platform.add("No Id", changes={"id": None})
    platform.add("Omar Haddad")

    result = platform.connect()

    assert platform.names(ann) == ["Erin Cole", "Omar Haddad"]
    assert (result["users"], result["malformed"], result.get("problem")) == (2, 3, None)
    assert {error["user"]: error["reason"] for error in result["errors"]} == {
        "bad.number@example.com": '"ask reception" is not a phone number.',
        "bad.list@example.com": "phoneNumbers is not a list.",
        "no.id@example.com": "It has no id.",
    }
