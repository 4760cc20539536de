"""A search reads the passages that it shows, however long their articles are."""

import pytest

from support.database_work import tapped
from support.feed import sql
from support.fixtures import own_stack
from support.help_site import HelpSite
from support.waiting import until_equal

stack = own_stack()

ANSWER = "The zeppelin leaves at noon."
FILLER = "Ordinary text fills this paragraph. " * 25


@pytest.fixture
def base(knowledge):
    text = "\n\n".join([FILLER] * 10 + ["# Departures", f"Take a seat. {ANSWER}", "# More"] + [FILLER] * 10)
    return knowledge.base(articles={f"guide-{number}": (f"Guide {number}", text) for number in range(3)})


def test_a_help_site_reads_no_text_but_the_passages_of_its_results(stack, centre, base):
    site = HelpSite(centre, base)
    with tapped(stack) as tap:
        page = tap.admin.request("GET", f"/help/{site.id}", params={"q": "zeppelin"}).text

        assert page.count(f"<p>{ANSWER}</p>") == 3
        assert tap.read("Ordinary text") == 0

        [match] = tap.admin.post(f"/knowledge-bases/{base}/search", {"query": "zeppelin", "limit": 1, "threshold": 0})[
            "items"
        ]
        assert match["excerpt"] == f"Take a seat. {ANSWER}"
        assert tap.read("Ordinary text") == match["text"].count("Ordinary text") == 500


def test_entries_without_passages_answer_and_get_them_in_the_background(stack, knowledge, base):
    missing = f"SELECT count(*) FROM knowledge_entries WHERE base = '{base}' AND passages IS NULL"
    sql(stack, f"UPDATE knowledge_entries SET passages = NULL WHERE base = '{base}'")

    before = knowledge.search(base, "zeppelin", threshold=0)

    assert [match["passage"] for match in before] == [ANSWER] * 3
    until_equal(lambda: sql(stack, missing), ["0"])
    assert knowledge.search(base, "zeppelin", threshold=0) == before


def test_an_excerpt_has_the_list_that_the_end_of_its_passage_announces(knowledge):
    items = "\n".join(f"- Item number {number}" for number in range(10))
    base = knowledge.base(articles={"kit": ("Kit", f"{FILLER}\n\nThe zeppelin kit has:\n\n{items}\n\n{FILLER}")})

    assert knowledge.search(base, "zeppelin", threshold=0)[0]["excerpt"] == f"The zeppelin kit has:\n{items}"
