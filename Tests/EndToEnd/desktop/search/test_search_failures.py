"""A search names the conversations that it could not read, and those with lost messages."""

from support.conversation_search import found, rebuild_index, search, wait_for_found
from support.feed import sql
from support.fixtures import own_stack
from support.lost_archives import FIRST_FILE, damage
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)


def test_a_conversation_with_lost_messages_is_found_by_the_others_and_is_marked(stack, centre, other_centre, quality):
    id = quality.play("The first word is aardvark", *["x" * 3000] * 120, "The last word is zebra")
    [file] = until(lambda: list(stack.directory.rglob(FIRST_FILE)), "the archive file")
    damage(file)
    path = f"/conversations/{id}/messages?limit=200"
    until(lambda: "unreadable" in centre.admin.request("GET", path).json(), "the gap")

    rebuild_index(stack)

    wait_for_found(centre.admin, "zebra", [id])
    assert search(centre.admin, "zebra")[0]["hasGap"]
    assert quality.agent.api.get("/conversation-search", q="anything")["withGaps"] == [id]
    assert other_centre.agent("Olga").api.get("/conversation-search")["withGaps"] == []


def test_a_conversation_that_cannot_be_read_is_named_and_indexed_later(stack, centre, quality):
    def unreadable():
        return stack.admin.get("/conversation-search")["unreadable"]

    id = quality.play("The didgeridoo")
    wait_for_found(centre.admin, "didgeridoo", [id], state="ended")

    with stack.without("n1"):
        sql(stack, "TRUNCATE search_conversations, search_queue")
        sql(stack, f"INSERT INTO search_queue (conversation, is_backlog, due_at) VALUES ('{id}', true, 'epoch')")
        until(lambda: id in unreadable(), "the failure")
        assert found(stack.admin, "didgeridoo") == []

    stack.advance(minutes=15)
    wait_for_found(centre.admin, "didgeridoo", [id])
    until_equal(unreadable, [])
