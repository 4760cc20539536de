"""The review of a routing change replays the day of `support/what_if_day.py` with it."""

import pytest
from playwright.sync_api import expect

from support import what_if
from support.admin_page import pick, review
from support.api import pointers, refused
from support.browser import assert_accessible
from support.waiting import until_equal
from support.what_if import phone_agent
from support.what_if_day import recorded_day, supervisor

pytestmark = pytest.mark.moves_clock


@pytest.fixture(scope="module")
def day(stack, site):
    with recorded_day(stack, site, "Business French") as recorded:
        recorded.centre.queue("Unrelated")
        yield recorded


def stored(day, kind, name):
    return day.centre.admin.get("/configuration/documents", kind=kind, id=day.centre.id(name))["items"][0]


def proposed(day, kind, name, /, **fields):
    return {"kind": kind, "id": day.centre.id(name), "document": stored(day, kind, name) | fields}


def members(day, *names):
    return proposed(day, "members", "Sales", items=[{"agent": day.centre.id(name)} for name in names])


def replay(day, *documents):
    result = what_if.replay(day.api, {"documents": documents}, route="/proposal-replays")
    assert result["state"] == "done", result["error"]
    return result


def before_and_after(result, metric):
    return result["total"]["unchanged"][metric]["mean"], result["total"]["changed"][metric]["mean"]


def test_a_new_member_raises_the_service_level_and_nothing_is_stored(day):
    result = replay(day, members(day, "Ann", "Bob", "Cy"))

    assert before_and_after(result, "serviceLevel") == (0.25, 0.5)
    assert [row["queue"] for row in result["queues"]] == [day.centre.id("Sales")]
    assert len(stored(day, "members", "Sales")["items"]) == 2
    assert day.api.get("/what-ifs")["items"] == []


def test_a_higher_proficiency_lets_an_agent_take_the_calls(day):
    skills = [{"skill": day.centre.id("french"), "proficiency": 2}]

    assert before_and_after(replay(day, proposed(day, "agents", "Bob", skills=skills)), "serviceLevel") == (0.25, 0.5)


def test_removing_the_only_qualified_member_leaves_all_calls_unanswered(day):
    assert before_and_after(replay(day, members(day, "Bob")), "answered") == (3, 0)


def test_a_change_of_the_queue_is_replayed(day):
    target = {"voice": {"percent": 80, "seconds": 900}}

    before, after = before_and_after(replay(day, proposed(day, "queues", "Sales", serviceLevel=target)), "serviceLevel")

    assert before == 0.25
    assert after >= 0.5


def test_changes_that_a_replay_cannot_show_are_named(day):
    phone_agent(day.centre, "Dee", {})
    queue = proposed(day, "queues", "Sales", name="Orders", alertSeconds={"voice": 7})

    warnings = replay(day, queue, members(day, "Ann", "Bob", "Dee"))["warnings"]

    assert "Dee was not on queue on this day, so the change to this agent has no effect." in warnings
    assert any(each.startswith("The replay leaves out these changes to Sales: alert seconds") for each in warnings)


def test_a_new_replay_replaces_the_users_previous_one(day):
    first, second = (day.api.post("/proposal-replays", {"documents": [members(day, "Ann")]}) for _ in range(2))

    refused(day.api.request("GET", f"/what-ifs/{first['id']}"), 404)
    assert day.api.get(f"/what-ifs/{second['id']}")["id"] == second["id"]


def test_bad_proposals_are_refused_with_their_cause(day, other_centre):
    def send(*documents, api=day.api, **fields):
        return api.request("POST", "/proposal-replays", {"documents": documents, **fields})

    change = members(day, "Ann")
    assert pointers(send(change | {"document": []})) == ["/documents/0/document"]
    assert pointers(send(change | {"kind": "bots"})) == ["/documents/0/kind"]
    assert pointers(send(change, date="2999-01-01")) == ["/date"]
    assert pointers(send(proposed(day, "queues", "Sales", division="elsewhere"))) == ["/documents/0/document/division"]
    assert "no contacts" in refused(send(proposed(day, "queues", "Unrelated")), 409)["detail"]
    assert "no existing queue" in refused(send(change, api=supervisor(other_centre)), 409)["detail"]


def test_the_review_shows_service_level_and_waits_before_and_after(day, people):
    centre = day.centre
    page = people.signed_in(centre.user("Ada Admin", ["admin"]), f"/admin/queues/{centre.id('Sales')}?tab=members")
    pick(page, "members", centre.id("Cy"))
    dialog = review(page)

    with page.expect_response("**/proposal-replays") as started:
        dialog.get_by_role("button", name="Replay a day").click()

    cells = dialog.get_by_role("table", name="Effect on").locator("tbody :is(th, td)")
    expect(cells.nth(1)).to_contain_text("25% → 50%")
    expect(cells.nth(2)).to_contain_text("15:00 → ")
    assert_accessible(page)
    dialog.get_by_role("button", name="Cancel").click()
    until_equal(lambda: centre.admin.request("GET", f"/what-ifs/{started.value.json()['id']}").status_code, 404)
    assert len(stored(day, "members", "Sales")["items"]) == 2


def test_a_restore_is_replayed_before_it_is_made(day, people):
    centre = day.centre
    member = f"/queues/{centre.id('Sales')}/members/{centre.id('Cy')}"
    centre.admin.put(member, {})
    centre.admin.delete(member)
    page = people.signed_in(centre.user("Ada Admin", ["admin"]), f"/admin/queues/{centre.id('Sales')}")
    page.get_by_role("button", name="History").click()
    page.get_by_role("button", name="Restore the version before").click()

    page.get_by_role("button", name="Replay a day").click()

    expect(page.get_by_role("table", name="Effect on")).to_contain_text("25% → 50%")
    assert len(stored(day, "members", "Sales")["items"]) == 2
