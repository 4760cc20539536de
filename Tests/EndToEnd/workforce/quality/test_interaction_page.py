"""An interaction's results and storage, and the recording audit, in a browser."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.quality import NO, YES
from support.quality_pages import PlayerPage

pytestmark = pytest.mark.voice


def test_a_call_is_restored_and_protected_under_audit(calls, ivr, quality, people):
    quality.policy("Archive", retain={"archiveAfterDays": 0, "days": 30})
    caller = ivr.connect(ivr.number(recording="announce"), calls.agent("Ann Lee", ivr.queue))
    caller.call.hang_up()
    interaction = quality.interaction(caller.id)
    quality.wait_for(interaction, "storage", "archived")
    page = people.signed_in(quality.admin, f"/quality/interactions/{interaction['id']}")
    player = PlayerPage(page)
    expect(page.get_by_text("The recordings are in the archive.")).to_be_visible()
    expect(player.position).to_have_count(0)
    assert_accessible(page)

    player.button("Restore for a week").click()
    with page.expect_response("**/audio"):
        player.button("Play").click()
    player.button("Protect from deletion").click()
    player.button("Protect").click()
    expect(page.get_by_text("Enter a reason.")).to_be_visible()
    page.get_by_label("Reason").fill("Complaint 17")
    player.button("Protect").click()
    expect(page.get_by_text("Complaint 17")).to_be_visible()
    player.button("Remove protection").click()
    page.locator("dialog").get_by_role("button", name="Remove protection").click()
    expect(player.button("Protect from deletion")).to_be_visible()

    page.get_by_role("link", name="Who has had access").click()
    rows = page.get_by_role("table", name="Recording audit").locator("tbody tr")
    expect(rows).to_contain_text(["Remove protection", "Quinn AdlerProtect", "Play", "Restore", "A policyArchive"])
    assert_accessible(page)
    page.get_by_label("Action").select_option(label="Restore")
    expect(rows).to_have_count(1)
    page.get_by_label("Only refusals").check()
    expect(page.get_by_text("No entries match")).to_be_visible()


def test_an_evaluation_is_listed_with_its_score(quality, people):
    interaction = quality.chat("Hello")
    quality.evaluate(interaction, quality.form(), quality.evaluator(), greeted=YES, solved=NO)

    page = people.signed_in(quality.admin, f"/quality/interactions/{interaction['id']}")

    expect(page.get_by_role("listitem").filter(has_text="Ann Lee, by Eve Marsh")).to_contain_text("50%")
