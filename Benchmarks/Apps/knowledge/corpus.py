"""Generated articles whose words have Zipf's distribution, and questions about them."""

import csv
import io
import itertools
import random
from dataclasses import dataclass

VOCABULARY_SIZE = 30_000
TITLE_WORDS = 5
SENTENCES, SENTENCE_WORDS = 10, 15

# English stemming leaves these words distinct, and none is a stop word.
_SYLLABLES = [consonant + vowel for consonant in "bdfgkmnprtvz" for vowel in "aou"]
_WORDS = ["".join(syllables) for syllables in itertools.product(_SYLLABLES, repeat=3)]
VOCABULARY = random.Random(0).sample(_WORDS, VOCABULARY_SIZE)
_CUMULATIVE_WEIGHTS = list(itertools.accumulate(1 / rank for rank in range(1, VOCABULARY_SIZE + 1)))


@dataclass(frozen=True)
class Article:
    """Words are positions in VOCABULARY, so a higher one is rarer."""

    id: str
    title: list[int]
    sentences: list[list[int]]

    def question(self, rng: random.Random) -> str:
        """Has the title's three rarest words, and one sentence's rarest word and four others, mostly common ones."""
        sentence = rng.choice(self.sentences)
        return spelled([*sorted(self.title)[-3:], max(sentence), *rng.sample(sentence, 4)]) + "?"


def spelled(words: list[int]) -> str:
    return " ".join(VOCABULARY[word] for word in words).capitalize()


def articles(count: int, rng: random.Random) -> list[Article]:
    def words(length: int) -> list[int]:
        return rng.choices(range(VOCABULARY_SIZE), cum_weights=_CUMULATIVE_WEIGHTS, k=length)

    return [
        Article(f"a{number}", words(TITLE_WORDS), [words(SENTENCE_WORDS) for _ in range(SENTENCES)])
        for number in range(count)
    ]


def as_csv(corpus: list[Article]) -> bytes:
    file = io.StringIO()
    writer = csv.writer(file)
    writer.writerow(["id", "title", "text"])
    for article in corpus:
        text = " ".join(spelled(sentence) + "." for sentence in article.sentences)
        writer.writerow([article.id, spelled(article.title), text])
    return file.getvalue().encode()
