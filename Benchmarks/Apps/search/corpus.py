"""Short generated transcripts whose words have Zipf's distribution, and the rows that the server stores for them."""

import itertools
import random
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from knowledge.corpus import VOCABULARY as INVENTED_WORDS
from support.api import Json

SPEAKERS = ("customer", "agent")
LINE_WORDS = 10
# As in SearchEntry.swift.
BLOCK_SIZE = 4_096

# English words, roughly from the most frequent down. None has a sentiment, and a star marks a main word.
_HEAD = """
    the i you to a and it is that for my of your in can have on we this with be order* are will me was do so not if
    account* at but what there just would get when from number* an as has or about now delivery* out how up all one*
    today* time* card* could they our need been address* check* change* send* day* email* know payment* did by had
    new* back* week* parcel* where then call* see* last* name* again still make* orders* details* which were into
    month* take* phone* next* first* should return* after look* invoice* item* tomorrow* because shipped* changed*
    """
COMMON_WORDS = [word.rstrip("*") for word in _HEAD.split()]
_VOCABULARY = COMMON_WORDS + INVENTED_WORDS
_CUMULATIVE_WEIGHTS = list(itertools.accumulate(1 / rank for rank in range(1, len(_VOCABULARY) + 1)))
_ROOTS = {
    word: "~" + (word.removesuffix("s") if len(word) > 3 else word)[:5]
    for word in [word.rstrip("*") for word in _HEAD.split() if word.endswith("*")] + INVENTED_WORDS
}

# The words of each speaker's line.
Lines = Sequence[Sequence[str]]


@dataclass(frozen=True)
class Phrase:
    """A search. With `count` or `every`, exactly that many transcripts have the phrase; otherwise chance decides."""

    name: str
    text: str
    match: str = "exact"
    count: int | None = None
    every: int | None = None

    def places(self, size: int) -> range:
        """Returns the ids of the transcripts that it is put into, evenly spread."""
        step = size // self.count if self.count else self.every
        return range(step, size + 1, step)[: self.count] if step else range(0)

    @property
    def roots(self) -> frozenset[str]:
        return frozenset(_ROOTS[word] for word in self.text.split() if word in _ROOTS)


PHRASES = [
    Phrase("rare", "change my delivery address", count=20),
    Phrase("rare_small_words", "it is that you and i", count=20),
    Phrase("constant_share", "check your account details", every=1_000),
    Phrase("common", "to the"),
    Phrase("absent", "send the card back", count=0),
    Phrase("similar", "change the orders", "similar"),
]


def transcripts(size: int, rng: random.Random) -> Iterator[Lines]:
    """Yields those with the ids 1 to `size`."""
    controlled = [phrase for phrase in PHRASES if phrase.count is not None or phrase.every]
    excluded = [f" {phrase.text} " for phrase in controlled]
    # Each phrase has an offset of its own, so that no two meet in a transcript.
    planted = {place - offset: phrase for offset, phrase in enumerate(controlled) for place in phrase.places(size)}

    def line() -> list[str]:
        while True:
            words = rng.choices(_VOCABULARY, cum_weights=_CUMULATIVE_WEIGHTS, k=LINE_WORDS)
            text = f" {' '.join(words)} "
            if not any(phrase in text for phrase in excluded):
                return words

    for number in range(1, size + 1):
        lines = [line() for _ in SPEAKERS]
        if number in planted:
            words = planted[number].text.split()
            lines[0][: len(words)] = words
        yield lines


def sentence(words: Sequence[str]) -> str:
    return " ".join(words).capitalize() + "."


def transcript_row(interaction: int, lines: Lines, agent: str, times: Sequence[str]) -> Json:
    """Returns the columns of `quality_transcripts`, in their order."""
    said = [
        {"speaker": speaker, "time": time, "text": sentence(words), "markers": [], "topics": []}
        for speaker, words, time in zip(SPEAKERS, lines, times, strict=True)
    ]
    said[1]["agent"] = agent
    terms: set[str] = set()
    for words in lines:
        terms.update(words, map(" ".join, itertools.pairwise(words)), filter(None, map(_ROOTS.get, words)))
    return {
        "interaction": interaction,
        "transcript": {"lines": said, "recordings": [], "isIncomplete": False},
        "customer_words": f" {' '.join(lines[0])} ",
        "agent_words": f" {' '.join(lines[1])} ",
        "terms": [*sorted(terms), f"#{interaction // BLOCK_SIZE}"],
    }
