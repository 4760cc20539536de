"""Searching and indexing a long conversation cost what is shown or new, and find what a short one would."""

import uuid

import pytest

from support.cards import Card
from support.channels import ChannelAgent
from support.conversation_search import change_labels, found, label, marked, search, wait_for_found
from support.database_work import tapped
from support.feed import sql
from support.fixtures import own_stack
from support.messenger_users import OnWhatsApp
from support.providers.whatsapp import WhatsApp
from support.waiting import until, until_equal

stack = own_stack()

FILLER = "Lorem ipsum dolor. " * 150


@pytest.fixture(scope="module")
def tap(stack):
    with tapped(stack) as tap:
        yield tap


def say(centre, id, *texts):
    for text in texts:
        centre.integration.post(f"/conversations/{id}/messages", {"text": text, "from": "customer"})


def start(centre, *texts):
    """Returns an open chat once all its texts are indexed."""
    id = centre.integration.post("/conversations", {"mediaType": "chat", "queue": centre.queue()})["id"]
    say(centre, id, *texts, "Goodbye")
    wait_for_found(centre.admin, "goodbye", [id], queue=centre.queue())
    return id


def snippet(centre, query):
    [item] = search(centre.admin, query, queue=centre.queue())
    return marked(item)


def test_a_search_reads_only_the_passage_that_it_shows(centre, tap):
    start(centre, *[FILLER] * 10, "🙂", "My ocarina is cracked", *[FILLER] * 10, "An ocarina")
    tap.clear()

    shown = [marked(search(tap.admin, query, queue=centre.queue())[0]) for query in ("ocarina crack", "ocarina", "")]

    assert shown == ["My [ocarina] is [cracked]", "An [ocarina]", "Goodbye"]
    # Each result has the subject, which is the start of the first message.
    assert tap.read("Lorem") == 3 * FILLER[:200].count("Lorem")


def test_a_match_is_shown_wherever_it_stands_in_a_long_message(centre):
    # Punctuation makes the text much longer than its words.
    middle = "Zoë's order FW-01042 has a free voucher. 请尽快退款给我。"
    start(centre, "Order 910425", f"{'-=-=-=- ' * 1500}{FILLER}{middle} {FILLER * 3}The end")

    for query, expected in [
        ("zoe", "[Zoë]'s order"),
        ("1042", "FW-[01042] has"),
        ("fw01042", "[FW]-[01042]"),
        ('"a free voucher"', "[a] [free] [voucher]."),
        ("退款", "快[退款]给"),
        ("end", "The [end]"),
    ]:
        shown = snippet(centre, query)
        assert expected in shown and shown.startswith("…") and len(shown) < 230, query


def test_an_evaluators_search_reads_only_the_line_that_it_shows(quality, tap):
    quality.chat(FILLER, "Agent: A card for the cars", "My cars are red", FILLER)
    tap.clear()

    def shown(text, **fields):
        [hit] = tap.admin.post("/quality-interactions/search", {"content": [{"text": text, **fields}]})["items"]
        return hit["line"], hit["passage"]["text"]

    assert shown("cars") == (1, "A card for the cars")
    assert shown("cars", speaker="customer") == shown("red car", match="similar") == (2, "My cars are red")
    assert tap.read("Lorem") == 0


def test_a_new_message_is_indexed_without_the_earlier_ones(centre, tap):
    id = start(centre, "My bassoon", *[FILLER] * 10)
    tap.clear()

    def is_indexed_by_tapped_instance():
        word = uuid.uuid4().hex
        say(centre, id, f"It needs a new reed {word}")
        wait_for_found(tap.admin, f'bassoon "new reed {word}"', [id])
        return tap.written("It needs a new reed")

    until(is_indexed_by_tapped_instance, "a message that no round of the other instance has taken")
    assert tap.written("ipsum") == 0
    assert snippet(centre, "reed").startswith("It needs a new [reed]") and snippet(centre, "bassoon") == "My [bassoon]"
    assert search(centre.admin, "reed")[0]["subject"] == "My bassoon"


def test_the_messages_of_a_long_conversation_wait_longer_for_a_round(stack, centre):
    id = start(centre, *[FILLER] * 25)
    wait = f"SELECT due_at > now() + '100 s' FROM search_queue WHERE conversation = '{id}'"

    def waits_long():
        # A search takes the earlier changes off the queue.
        search(centre.admin)
        say(centre, id, "More")
        return until(lambda: sql(stack, wait), "the change to be queued") == ["t"]

    until(waits_long, "a change that waits for more than twice the usual time")


def test_other_changes_of_a_long_conversation_reach_the_index(stack, centre):
    card = Card()
    id = start(centre, "My password is swordfish", FILLER)
    own = {"queue": centre.queue()}

    say(centre, id, card.text[:9])
    wait_for_found(centre.admin, card.text[5:9], [id], **own)
    say(centre, id, card.text[10:])
    wait_for_found(centre.admin, card.text[5:9], [], **own)
    centre.admin.post(f"/conversations/{id}/redactions", {"message": 1})
    until_equal(lambda: (found(centre.admin, "swordfish"), found(centre.admin, "lorem", **own)), ([], [id]))
    change_labels(centre.admin, id, add=[music := label(centre, "Music")])
    wait_for_found(centre.admin, "lorem", [id], label=music)
    centre.admin.post(f"/conversations/{id}/end")
    wait_for_found(centre.admin, "lorem", [id], state="ended", **own)
    assert found(centre.admin, "lorem", state="open", **own) == []


def test_a_withdrawn_message_leaves_a_long_entry(centre):
    with WhatsApp(centre) as whatsapp:
        maria = OnWhatsApp(whatsapp.connect(centre.queue()))
        first, second, _ = maria.write("My kettel leaks"), maria.write("You scoundrels"), maria.write(FILLER)
        id = ChannelAgent(centre, centre.queue()).accept()
        wait_for_found(centre.admin, "kettel scoundrels lorem", [id])

        maria.delete(second)
        wait_for_found(centre.admin, "scoundrels", [])
        maria.edit(first, "My teapot leaks")
        wait_for_found(centre.admin, "kettel", [])
        wait_for_found(centre.admin, "teapot lorem", [id])


def test_an_entry_that_keeps_growing_drops_its_oldest_messages(centre):
    id = start(centre, "The earliest word is aardvark", *[FILLER * 10] * 6)

    for word in ("yak", "zebra"):
        say(centre, id, FILLER * 10, word)
        wait_for_found(centre.admin, word, [id])

    assert search(centre.admin, "zebra")[0]["isShortened"] and found(centre.admin, "aardvark") == []


def test_a_long_entry_of_an_earlier_release_answers_and_is_renewed(stack, centre):
    id = start(centre, FILLER, "My mandolin", FILLER)
    own = f"conversation = '{id}'"
    sql(stack, rf"UPDATE search_conversations SET words = regexp_replace(words, '^#\S+|(\|)\d', '\1', 'g') WHERE {own}")
    assert snippet(centre, "mandolin") == "My [mandolin]"

    stack.kill("apps")
    stack.wait_until_ready()

    until_equal(lambda: sql(stack, f"SELECT left(words, 1) FROM search_conversations WHERE {own}"), ["#"])
    assert snippet(centre, "mandolin") == "My [mandolin]"
