"""One action of a supervisor on many conversations."""

import re
from datetime import UTC, datetime, timedelta

from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.conversation_search import wait_for_found
from support.report_work import working_agent
from support.waiting import until_equal


def act(user, action, *conversations, **fields):
    """Returns the outcome for each conversation, or the status of its failure."""
    body = {"action": action, "conversations": conversations, **fields}
    items = user.api.post("/conversations/bulk", body)["items"]
    assert [item["conversation"] for item in items] == list(conversations)
    return [item.get("status", item["outcome"]) for item in items]


def audited(centre, conversation):
    return [
        (entry["what"], entry.get("reason")) for entry in centre.admin.get("/audit", conversation=conversation)["items"]
    ]


def test_moving_takes_waiting_and_connected_conversations_and_is_safe_to_repeat(centre, other_centre, sue, enqueue):
    chat, billing, ended = centre.chat(), centre.queue("Billing"), centre.abandoned()
    waiting = enqueue(centre.queue())
    foreign = other_centre.abandoned()
    ids = [waiting, chat.id, ended, foreign, "missing"]

    assert act(sue, "move", *ids, queue=billing, reason="Outage") == ["changed", "changed", 409, 404, 404]

    until_equal(lambda: [centre.conversation(id)["queue"] for id in ids[:2]], [billing] * 2)
    assert act(sue, "move", *ids[:2], queue=billing) == ["unchanged"] * 2
    assert set(audited(centre, waiting)) == {("conversation.change", "Outage")}
    assert set(audited(centre, chat.id)) == {("conversation.transfer", "Outage")}
    assert "Outage" not in dict(audited(centre, foreign)).values()


def test_assigning_gives_waiting_and_connected_conversations_to_one_agent(centre, sue, enqueue):
    chat, waiting = centre.chat(), enqueue(centre.queue())
    ben = working_agent(centre, "Ben Roy", centre.queue("Other"), utilization={"media": {"chat": {"maximum": 3}}})

    assert act(sue, "assign", waiting, chat.id, agent=ben.id, force=True) == ["changed"] * 2

    assert centre.accept(ben) == chat.id
    until_equal(lambda: [centre.conversation(id).get("owner") for id in (waiting, chat.id)], [ben.id] * 2)
    assert act(sue, "assign", waiting, chat.id, agent=ben.id) == ["unchanged"] * 2


def test_priority_snooze_and_end_report_what_they_cannot_change(centre, sue, enqueue):
    queue, chat = centre.queue(), centre.chat()
    mail, call = enqueue(queue, mediaType="email"), enqueue(queue, mediaType="voice")
    tomorrow = (datetime.now(UTC) + timedelta(days=1)).isoformat(timespec="seconds")

    assert act(sue, "prioritize", mail, call, chat.id, priority=9) == ["changed", "changed", 409]
    assert [centre.conversation(id)["priority"] for id in (mail, call, chat.id)] == [9, 9, 0]
    assert act(sue, "snooze", mail, call, until=tomorrow, reason="Strike") == ["changed", 409]
    centre.wait_for_state(mail, "snoozed")
    assert ("conversation.snooze", "Strike") in audited(centre, mail)
    assert act(sue, "end", mail, call, chat.id) == ["changed"] * 3
    until_equal(lambda: act(sue, "end", mail, call, chat.id), ["unchanged"] * 3)


def test_labels_are_added_and_removed_also_after_the_end_and_audited(centre, other_centre, sue, enqueue):
    storm = centre.create("labels", "Storm", color="#2266cc", division=centre.division)
    ids = [enqueue(centre.queue()), centre.abandoned()]

    assert act(sue, "addLabels", *ids, other_centre.abandoned(), labels=[storm], reason="Gale") == ["changed"] * 2 + [
        404
    ]
    assert act(sue, "addLabels", *ids, labels=[storm]) == ["unchanged"] * 2
    assert act(sue, "removeLabels", ids[0], labels=[storm]) == ["changed"]

    assert [[each["id"] for each in sue.api.get(f"/conversations/{id}/labels")["items"]] for id in ids] == [[], [storm]]
    [entry] = centre.admin.get("/configuration-changes", kind="conversation-labels", id=ids[1])["items"]
    assert (entry["user"], entry["after"]) == (sue.id, {"labels": [storm], "reason": "Gale"})


def test_a_wrong_request_changes_nothing(centre, other_centre, sue, enqueue):
    waiting = enqueue(centre.queue())
    foreign_label = other_centre.create("labels", "Foreign", color="#2266cc", division=other_centre.division)
    cases = [
        ({"action": "end", "conversations": [waiting, *(f"c-{n}" for n in range(100))]}, "/conversations"),
        ({"action": "end", "conversations": []}, "/conversations"),
        ({"action": "end", "priority": 3}, "/priority"),
        ({"action": "move"}, "/queue"),
        ({"action": "move", "queue": other_centre.queue()}, "/queue"),
        ({"action": "assign", "agent": other_centre.agent("Olga").id}, "/agent"),
        ({"action": "addLabels", "labels": [foreign_label]}, "/labels"),
        ({"action": "snooze", "until": "2020-01-01T00:00:00Z"}, "/until"),
    ]

    for body, pointer in cases:
        response = sue.api.request("POST", "/conversations/bulk", {"conversations": [waiting]} | body)
        assert pointers(response) == [pointer], body
    ending = {"action": "end", "conversations": [waiting]}
    refused(centre.agent("Ann Lee").api.request("POST", "/conversations/bulk", ending), 403)
    assert (centre.conversation(waiting)["state"], audited(centre, waiting)) == ("waiting", [])


def test_a_hundred_conversations_change_in_one_request(centre, sue):
    body = {"mediaType": "email", "queue": centre.queue()}
    ids = [centre.integration.post("/conversations", body)["id"] for _ in range(100)]

    # A slow machine leaves some for a repetition.
    until_equal(lambda: set(act(sue, "end", *ids)), {"unchanged"})


def test_live_acts_on_the_selected_rows_and_keeps_the_failed_ones_selected(centre, people, sue, enqueue):
    queue, billing = centre.queue(), centre.queue("Billing", mediaTypes=["chat"])
    amy, bo, cy = enqueue(queue, "Amy"), enqueue(queue, "Bo", mediaType="email"), enqueue(queue, "<i>Cy</i>")
    dee = enqueue(queue, "Dee")
    page = people.signed_in(sue, f"/live/waiting?queue={queue}")

    page.get_by_role("checkbox", name="Select Amy").check()
    page.get_by_role("checkbox", name="Select <i>Cy</i>").click(modifiers=["Shift"])
    bar = page.get_by_role("region", name="Bulk actions")
    expect(bar).to_contain_text("3 selected")
    assert_accessible(page)
    bar.get_by_role("button", name="Move", exact=True).click()
    dialog = page.get_by_role("dialog", name="Move: 3 conversations")
    dialog.get_by_label("Queue").select_option(billing)
    dialog.get_by_role("button", name="Move").click()

    results = page.get_by_role("dialog", name="Results")
    expect(results).to_contain_text("2 changed, 0 already so, 1 failed.")
    expect(results.get_by_role("row", name="Bo")).to_contain_text(re.compile("Failed.*email"))
    assert_accessible(page)
    results.get_by_role("button", name="Done").click()
    expect(bar).to_contain_text("1 selected")
    expect(page.get_by_role("checkbox", name="Select Bo")).to_be_checked()
    assert [centre.conversation(id)["queue"] for id in (amy, bo, cy, dee)] == [billing, queue, billing, queue]


def test_search_results_are_labelled_in_bulk(centre, people, sue):
    storm = centre.create("labels", "Storm", color="#2266cc", division=centre.division)
    chat = centre.chat("The gazebo blew away")
    wait_for_found(sue.api, "gazebo", [chat.id])
    page = people.signed_in(sue, "/search?q=gazebo")

    page.get_by_role("checkbox", name="Select ").last.check()
    page.get_by_role("region", name="Bulk actions").get_by_role("button", name="Add label").click()
    dialog = page.get_by_role("dialog", name="Add label: 1 conversation")
    dialog.get_by_role("combobox").select_option(storm)
    dialog.get_by_role("button", name="Add label").click()

    expect(page.get_by_role("dialog", name="Results")).to_contain_text("1 changed")
    assert [label["id"] for label in sue.api.get(f"{chat.path}/labels")["items"]] == [storm]
