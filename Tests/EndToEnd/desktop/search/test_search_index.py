"""The index of conversations after a loss, with very long conversations, and at the end of their retention."""

from datetime import datetime, timedelta

from support.conversation_search import change_labels, found, label, rebuild_index, search, wait_for_found
from support.feed import pausing, sql
from support.fixtures import own_stack
from support.retention import advance_days, count
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)


def test_a_rebuilt_index_has_old_open_and_snoozed_conversations_in_the_order_of_their_activity(stack, centre, quality):
    old = []
    for hours in (24 * 360, 24 * 60, 24 * 2, 5):
        old.insert(0, centre.integration.post("/conversations", {"mediaType": "chat", "queue": centre.queue()})["id"])
        centre.integration.post(f"/conversations/{old[0]}/messages", {"text": "The harmonica", "from": "customer"})
        centre.admin.post(f"/conversations/{old[0]}/end")
        stack.advance(hours=hours)
    snoozed = quality.connect("A snoozed harmonica")
    since = datetime.fromisoformat(centre.conversation(snoozed)["createdAt"])
    quality.agent.api.post(f"/conversations/{snoozed}/snooze", {"until": (since + timedelta(days=1)).isoformat()})
    connected = quality.connect("An open harmonica")

    rebuild_index(stack)

    wait_for_found(stack.admin, "harmonica", [connected, snoozed, *old])
    assert [item["state"] for item in search(stack.admin, "harmonica")] == ["open", "snoozed"] + ["ended"] * 4
    assert found(stack.admin, "harmonica", state="snoozed") == [snoozed]


def test_a_search_says_that_the_index_is_incomplete(stack):
    with pausing(stack, "INSERT ON search_scan"):
        sql(stack, "DELETE FROM search_scan")
        assert not stack.admin.get("/conversation-search")["isIndexComplete"]
    until(lambda: stack.admin.get("/conversation-search")["isIndexComplete"], "the scan to finish")


def test_only_the_newest_part_of_a_very_long_conversation_is_searched_and_the_result_says_so(centre, quality):
    filler = [f"{number} " + "lorem ipsum " * 300 for number in range(60)]
    id = quality.play("The earliest word is aardvark", *filler, "The latest word is zebra")

    wait_for_found(centre.admin, "zebra", [id], state="ended")
    [item] = search(centre.admin, "zebra")
    assert (item["isShortened"], item["hasGap"], found(centre.admin, "aardvark")) == (True, False, [])


def test_a_conversation_leaves_the_index_and_loses_its_labels_when_its_retention_ends(stack, centre, quality):
    id = quality.play("The accordion")
    change_labels(centre.admin, id, add=[label(centre, "Music")])
    wait_for_found(centre.admin, "accordion", [id], state="ended")

    stack.admin.put("/organization", {"country": "DE", "conversationDays": 30})
    advance_days(stack, 32)

    for table in ("search_conversations", "conversation_labels"):
        until_equal(lambda table=table: count(stack, f"{table} WHERE conversation = '{id}'"), 0)
    assert found(stack.admin, "accordion") == []
