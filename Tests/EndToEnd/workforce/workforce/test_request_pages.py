"""The supervisor's pages for time off and shift trades."""

import re
from datetime import timedelta

from playwright.sync_api import expect

from support.browser import assert_accessible


def item(page, text):
    return page.get_by_role("main").get_by_role("listitem").filter(has_text=text)


def confirm(page, name):
    page.get_by_role("dialog").get_by_role("button", name=name, exact=True).click()
    expect(page.get_by_role("dialog")).to_have_count(0)


def choose(page, name, action):
    page.get_by_role("button", name=f"More for {name}").click()
    page.get_by_role("menuitem", name=action).click()


def test_the_waiting_list_is_approved_beyond_the_limit_or_denied(people, workforce):
    agents = [workforce.agent(name) for name in ("Ann Lee", "Bo Chen", "Cy Diaz")]
    workforce.time_off_plan(8)
    for agent in agents:
        agent.api.post("/time-off-requests", {"dates": [str(workforce.start)]})
    page = people.signed_in(workforce.supervisor, "/workforce/time-off")
    days = page.get_by_role("region", name="Hours granted")
    expect(days.get_by_role("button", name="8 of 8 2 waiting")).to_be_visible()
    expect(item(page, "Cy Diaz")).to_contain_text("Waiting list, position 2")
    assert_accessible(page)

    item(page, "Bo Chen").get_by_role("button", name="Approve").click()
    confirm(page, "Approve anyway")
    expect(item(page, "Cy Diaz")).to_contain_text("position 1")
    item(page, "Cy Diaz").get_by_role("button", name="Deny").click()
    page.get_by_label("Reason").fill("Stocktaking")
    confirm(page, "Deny")

    expect(days.get_by_role("button", name="16 of 8 Over limit")).to_be_visible()
    [denied] = agents[2].api.get("/time-off-requests")["items"]
    assert (denied["state"], denied["reason"]) == ("denied", "Stocktaking")
    page.get_by_label("State").select_option("approved")
    expect(item(page, "Approved")).to_have_count(2)
    expect(item(page, "Cy Diaz")).to_have_count(0)
    page.get_by_label("Agent").select_option(label="Ann Lee")
    expect(item(page, "Approved")).to_have_text([re.compile("Ann Lee.*automatically")])
    days.get_by_role("button", name="0 of 8").first.click()
    expect(page.get_by_text("No requests")).to_be_visible()
    days.get_by_role("button", name="16 of 8").click()
    expect(item(page, "Ann Lee")).to_be_visible()


def test_time_off_is_added_edited_cancelled_and_deleted(people, workforce):
    ann = workforce.agent("Ann Lee")
    workforce.work_plan()
    friday, monday = workforce.start + timedelta(4), workforce.start + timedelta(7)
    page = people.signed_in(workforce.supervisor, "/workforce/time-off")
    dialog = page.get_by_role("dialog")

    page.get_by_role("button", name="Add time off").click()
    dialog.get_by_role("button", name="Add").click()
    expect(dialog).to_contain_text("Choose an agent.")
    dialog.get_by_label("Agent").select_option(label="Ann Lee")
    dialog.get_by_label("First day").fill(str(friday))
    dialog.get_by_label("Last day").fill(str(monday))
    expect(dialog.get_by_text("Not a workday")).to_have_count(2)
    assert_accessible(page)
    confirm(page, "Add")
    assert ann.api.get("/time-off-requests")["items"][0]["dates"] == [str(friday), str(monday)]

    choose(page, "Ann Lee", "Edit")
    dialog.get_by_role("checkbox", name="Mon").uncheck()
    dialog.get_by_label("Only a part of each day").check()
    confirm(page, "Save")
    expect(item(page, "Ann Lee")).to_contain_text("3 h")
    item(page, "Ann Lee").get_by_role("button", name="Approve").click()
    expect(item(page, "Ann Lee")).to_contain_text("by Sue Supervisor")
    [request] = ann.api.get("/time-off-requests")["items"]
    assert (request["dates"], request["from"], request["state"]) == ([str(friday)], "09:00", "approved")

    choose(page, "Ann Lee", "Cancel the request")
    confirm(page, "Cancel the request")
    expect(item(page, "Ann Lee")).to_contain_text("Cancelled")
    choose(page, "Ann Lee", "Delete")
    confirm(page, "Delete")
    expect(page.get_by_text("No requests")).to_be_visible()


def test_trades_are_approved_or_refused(people, workforce):
    workforce.business_unit(timeZone="Asia/Tokyo")
    ann, bo = workforce.agent("Ann Lee"), workforce.agent("Bo Chen")
    workforce.management_unit(trading={"enabled": True, "automatic": False})
    monday, tuesday = workforce.start, workforce.start + timedelta(1)
    workforce.published(workforce.shift(ann.id, monday, "08:00"), workforce.shift(ann.id, tuesday, "10:00"))
    for day in (monday, tuesday):
        bo.api.post(f"/shift-trades/{ann.api.post('/shift-trades', {'date': str(day)})['id']}/match", {})
    page = people.signed_in(workforce.supervisor, "/workforce/trades")
    expect(item(page, "08:00")).to_contain_text("Bo Chen gives nothing in return")
    assert_accessible(page)

    item(page, "08:00").get_by_role("button", name="Approve").click()
    expect(item(page, "08:00")).to_contain_text("Approved")
    item(page, "10:00").get_by_role("button", name="Refuse").click()
    page.get_by_label("Reason").fill("Ann trains new colleagues")
    confirm(page, "Refuse")

    expect(item(page, "10:00")).to_contain_text("Ann trains new colleagues")
    assert [shift["date"] for shift in workforce.own_schedule(bo)["shifts"]] == [str(monday)]
    page.get_by_label("State").select_option(label="Needs a decision")
    expect(page.get_by_text("No trades")).to_be_visible()
