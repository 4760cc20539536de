"""Short generated conversations, the rows that the agents' search stores for them, and the searches that are timed."""

import functools
import itertools
import random
import re
import string
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime

from search.corpus import SPEAKERS, Lines, sentence, transcripts
from support.api import Json

LARGE_DIVISION, SMALL_DIVISION = "large", "small"
SMALL_SHARE = 1_000
CONVERSATIONS_OF_A_CUSTOMER = 4
RARE_WORD, RARE_COUNT = "xylophone", 20
# As in SortKey.swift.
KEYS_OF_A_MILLISECOND = 1 << 20
BLOCK_SIZES = [3_600_000 * KEYS_OF_A_MILLISECOND << 3 * level for level in range(5)]


@dataclass(frozen=True)
class Conversation:
    id: str
    milliseconds: int
    division: str
    queue: str
    agent: str
    customer: str
    name: str
    email: str
    order: str
    lines: Lines


@dataclass(frozen=True)
class Search:
    name: str
    text: str
    # Decides from the text, and not from the stored terms, whether a conversation must be found.
    matches: Callable[[Conversation, str], bool]
    division: str = LARGE_DIVISION


def surname(customer: int) -> str:
    return "Q" + "".join(string.ascii_lowercase[customer // 26**place % 26] for place in range(5))


def order_number(number: int) -> str:
    return f"FW-{10_000_000 + number}"


SEARCHES = [
    Search("rare_word", RARE_WORD, lambda _, text: f" {RARE_WORD} " in text),
    Search("frequent_word", "order", lambda _, text: " order" in text),
    Search("frequent_words", "deliv account", lambda _, text: " deliv" in text and " account" in text),
    Search("rare_phrase", '"change my delivery address"', lambda _, text: " change my delivery address " in text),
    Search("absent", "quasar", lambda *_: False),
    Search("customer_name", f"maya {surname(7)}", lambda one, _: one.name.endswith(surname(7))),
    Search("customer_address", f"{surname(7)}@example.com", lambda one, _: one.name.endswith(surname(7))),
    Search("reference", order_number(77), lambda one, _: one.order == order_number(77)),
    Search("small_division", "the", lambda _, text: " the" in text, SMALL_DIVISION),
]


def conversations(size: int, first: int, spacing: int, rng: random.Random) -> Iterator[Conversation]:
    """Yields them oldest first, `spacing` seconds apart. Each customer's are spread over the whole time."""
    for number, lines in enumerate(transcripts(size, rng), 1):
        customer = number % (size // CONVERSATIONS_OF_A_CUSTOMER)
        is_rare = number % (size // RARE_COUNT) == 1
        yield Conversation(
            id=f"c-{number:026x}",
            milliseconds=1000 * (first + spacing * number),
            division=SMALL_DIVISION if number % SMALL_SHARE == 500 else LARGE_DIVISION,
            queue="support",
            agent=f"agent-{number % 500}",
            customer=f"u-{customer}",
            name=f"Maya {surname(customer)}",
            email=f"{surname(customer).lower()}@example.com",
            order=order_number(number),
            lines=[lines[0], [*lines[1], RARE_WORD] if is_rare else lines[1]],
        )


@functools.lru_cache(maxsize=50_000)
def _word_terms(word: str, shortest_prefix: int) -> tuple[str, ...]:
    if word.isalpha():
        return word, *(f"~{word[:end]}" for end in range(min(shortest_prefix, len(word)), min(len(word), 16) + 1))
    numbers = re.findall("[0-9]{4,}", word)
    return word, *numbers, *(number.lstrip("0") for number in numbers)


def _words(text: str) -> list[str]:
    return re.findall("[a-z0-9]+", text.lower())


def index_row(one: Conversation) -> Json:
    """Returns the columns of `search_conversations`, in their order."""
    key = one.milliseconds * KEYS_OF_A_MILLISECOND
    key += functools.reduce(lambda sum, byte: (sum * 31 + byte) % KEYS_OF_A_MILLISECOND, one.id.encode(), 0)
    names, texts = [_words(one.name), _words(one.email)], [_words(one.id), _words(one.order), *one.lines]
    facts = {"division": one.division, "queue": one.queue, "agent": one.agent, "customer": one.customer}
    terms = {f"={fact}:{value}" for fact, value in (facts | {"medium": "chat", "state": "ended"}).items()}
    terms.update(f"#{level}:{key // size}" for level, size in enumerate(BLOCK_SIZES))
    for lines, shortest_prefix in ((names, 1), (texts, 3)):
        for words in lines:
            for word in words:
                terms.update(_word_terms(word, shortest_prefix))
            for left, right in itertools.pairwise(words):
                terms.add(f"{left} {right}")
                if not right.isalpha():
                    terms.add((left + right).lstrip("0"))
    said = [{"kind": kind, "text": sentence(words)} for kind, words in zip(SPEAKERS, one.lines, strict=True)]
    return {
        "conversation": one.id,
        "sort_key": key,
        "division": one.division,
        "queue": one.queue,
        "media": "chat",
        "channel": None,
        "state": "ended",
        "agents": [one.agent],
        "subject": said[0]["text"],
        "customer": {"id": one.customer, "name": one.name, "address": one.email, "isUnverified": False},
        "has_gap": False,
        "is_shortened": False,
        "passages": [{"kind": "reference", "text": one.order}, *said],
        "words": "|".join(f" {' '.join(words)} " for words in [*names, *texts]),
        "terms": sorted(terms - {""}),
        "oldest_message": datetime.fromtimestamp(one.milliseconds // 1000, UTC).isoformat(),
        "expired_before": None,
    }
