"""The index of conversations after a loss, with very long conversations, and at the end of their retention."""

from datetime import datetime, timedelta

from support.conversation_search import change_labels, found, label, rebuild_index, search, wait_for_found
from support.feed import pausing, sql
from support.fixtures import own_stack
from support.report_api import days_before, figures, report
from support.retention import advance_days, count, hold, run_job
from support.settling import settle
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)

RELEASED_MIGRATIONS = 4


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


def test_messages_that_an_earlier_release_dropped_leave_the_index_by_an_erasure_or_the_upgrade(stack, centre):
    chat = {"mediaType": "chat", "queue": centre.queue()}
    whole, erased, other = ids = [centre.integration.post("/conversations", chat)["id"] for _ in range(3)]
    centre.integration.post(f"/conversations/{whole}/messages", {"text": "The bassoon", "from": "customer"})
    customer = centre.customer("Erased")
    centre.admin.put(f"/conversations/{erased}/customer", {"customer": customer})
    for id in ids:
        centre.admin.post(f"/conversations/{id}/end")
    settle(stack)
    until_equal(lambda: (set(ids) - set(found(centre.admin, state="ended")), count(stack, "search_queue")), (set(), 0))
    # The entries now have a message that the cluster lacks, as `journeyMiB` left them.
    sql(
        stack,
        f"""UPDATE search_conversations entry
        SET passages = copy.passages, words = copy.words, terms = entry.terms || copy.terms
        FROM search_conversations copy
        WHERE copy.conversation = '{whole}' AND entry.conversation IN ('{erased}', '{other}')""",
    )
    assert set(found(centre.admin, "bassoon")) == set(ids)

    centre.admin.delete(f"/customers/{customer}")
    until_equal(lambda: set(found(centre.admin, "bassoon")), {whole, other})
    sql(stack, f"UPDATE migrations SET version = {RELEASED_MIGRATIONS} WHERE feature = 'conversationSearch'")
    with stack.without("apps"):
        pass
    wait_for_found(centre.admin, "bassoon", [whole])


def test_only_the_newest_part_of_a_very_long_conversation_is_searched_and_the_result_says_so(centre, quality):
    filler = [f"{number} " + "lorem ipsum " * 300 for number in range(60)]
    id = quality.play("The earliest word is aardvark", *filler, "The latest word is zebra")

    wait_for_found(centre.admin, "zebra", [id], state="ended")
    [item] = search(centre.admin, "zebra")
    assert (item["isShortened"], item["hasGap"], found(centre.admin, "aardvark")) == (True, False, [])


def test_a_deleted_conversation_leaves_the_index_and_its_labels_last_as_long_as_its_report_details(
    stack, centre, quality
):
    id = quality.play("The accordion", externalId=centre.id("order"))
    change_labels(centre.admin, id, add=[label(centre, "Music")])
    wait_for_found(centre.admin, "accordion", [id], state="ended")

    stack.admin.put("/organization", {"country": "DE", "conversationDays": 30})
    advance_days(stack, 32)

    for table in ("search_conversations", "conversation_labels"):
        until_equal(lambda table=table: count(stack, f"{table} WHERE conversation = '{id}'"), 0)
    assert found(stack.admin, "accordion") == []

    body = {"mediaType": "chat", "queue": centre.queue("Unstaffed"), "externalId": centre.id("order")}
    reused = centre.integration.post("/conversations", body)
    assert reused["id"] == id
    change_labels(centre.admin, id, add=[label(centre, "Sport")])
    centre.admin.post(f"/conversations/{id}/end")
    query = days_before(datetime.fromisoformat(reused["createdAt"]) + timedelta(days=1), 60)

    def by_label(queue):
        return figures(centre.admin, "queues", "offered", groupBy=["label"], filters={"queue": [queue]}, **query)

    until_equal(lambda: by_label(body["queue"]), {centre.id("Sport"): 1})
    assert by_label(quality.queue) == {centre.id("Music"): 1}
    rows = report(centre.admin, "interactions", columns=["labels"], filters={"division": [centre.division]}, **query)[
        "rows"
    ]
    assert sorted(row["texts"]["labels"] for row in rows) == ["Music", "Sport"]

    stack.admin.put("/retention/report-details", {"days": 35})
    advance_days(stack, 37)

    def retained():
        run_job(stack)
        return count(stack, f"report_retained_values WHERE conversation = '{id}'")

    until_equal(retained, 0)


def test_expired_messages_leave_both_searches_unless_a_hold_or_a_policy_keeps_them(stack, centre, quality):
    stack.admin.put("/organization", {"country": "DE", "conversationDays": 30, "journeyDays": 30})
    plain, kept = centre.queue("Plain"), centre.queue("Kept")
    quality.policy(criteria={"queues": [kept]}, retain={})
    ids = [
        centre.integration.post("/conversations", {"mediaType": "message", "queue": queue})["id"]
        for queue in (plain, plain, kept)
    ]
    expired, held, by_policy = ids
    customer = centre.customer("Helga Held")
    centre.admin.put(f"/conversations/{held}/customer", {"customer": customer})
    hold(stack, customer)

    def say(text):
        for id in ids:
            centre.integration.post(f"/conversations/{id}/messages", {"text": text, "from": "customer"})

    say("The xylophone")
    # The cluster closes a file of messages after a day.
    for days in (2, 18):
        advance_days(stack, days)
    say("The ukulele")
    for id in ids:
        centre.admin.post(f"/conversations/{id}/end")
    interactions = {quality.analysed(id)["id"]: id for id in ids}

    def both(word):
        analysed = {interactions[each] for each in quality.search(content=[{"text": word}])}
        return set(found(centre.admin, word, queue=f"{plain},{kept}", state="ended")), analysed

    until_equal(lambda: both("xylophone"), (set(ids), set(ids)))
    advance_days(stack, 15)
    run_job(stack)

    until_equal(lambda: both("xylophone"), ({held}, {held, by_policy}))
    until_equal(lambda: both("ukulele"), (set(ids), set(ids)))
    [item] = search(centre.admin, expired)
    assert (item["subject"], item["hasGap"], item["isShortened"]) == ("The ukulele", False, False)
    assert count(stack, f"search_conversations entry WHERE conversation = '{expired}' AND entry::text ~ 'xylo'") == 0
