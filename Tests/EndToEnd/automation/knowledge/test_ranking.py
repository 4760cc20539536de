"""Passages, the reranker, and entries that the previous release has stored."""

import httpx
import pytest

from support.feed import sql
from support.json_server import Reply
from support.knowledge import ARTICLES, REFUND_QUESTION
from support.real_models import RERANK_MODEL, real_models
from support.waiting import until, until_equal

CLAUSES = "\n\n".join(["This clause binds both parties, and leaves their statutory rights as they are. " * 6] * 12)
PETS = "Dogs and cats may fly in the cabin if their carrier fits under the seat."
MANUAL = {"manual": ("Conditions of carriage", f"{CLAUSES}\n\n## Animals\n\n{PETS}\n\n## Law\n\n{CLAUSES}")}
PARKING = {"a": ("Parking", "Cars park in the yard."), "b": ("Parking", "Cars park on the roof.")}


def test_real_models_find_a_late_passage_by_meaning_and_rerank(centre, knowledge):
    question = "Can I take my puppy on the plane?"
    with real_models("--rerank", RERANK_MODEL) as models:
        fields = {"url": models.url, "embeddingModel": models.embedding_model, "timeoutSeconds": 10}
        base = knowledge.base(articles=ARTICLES | MANUAL, provider=centre.create("model-providers", "Local", **fields))
        until_equal(lambda: [each["passage"] for each in knowledge.search(base, question, threshold=0.2)][:1], [PETS])

        fields = {"url": models.url, "rerankModel": RERANK_MODEL.partition("/")[2], "timeoutSeconds": 10}
        provider = centre.create("model-providers", "Reranker", **fields)
        assert "error" not in centre.admin.post(f"/model-providers/{provider}/test")["rerank"]
        articles = {"a": ("Parcel delivery", "Our vans are green."), "b": ("Parcel delivery", "It takes three days.")}
        base, question = knowledge.base("Reranked", articles), "When is the parcel delivery?"
        assert knowledge.found(base, question) == ["a", "b"]
        knowledge.base("Reranked", {}, provider=provider)
        assert knowledge.found(base, question)[0] == "b"

        for field, value in {"documents": ["a", 1], "query": "", "top_n": 0}.items():
            body = {"model": fields["rerankModel"], "query": "a", "documents": ["a"], field: value}
            response = httpx.post(f"{models.url}/rerank", json=body, trust_env=False, timeout=60)
            assert response.status_code == 400 and response.json()["error"]["param"].startswith(field)


@pytest.mark.parametrize(
    ("scores", "order"),
    [([0.1, 0.9], "ba"), ([-3.2, 7.7], "ba"), ([0.9], "ab"), ([0.1, "high"], "ab"), (None, "ab")],
    ids=["shares", "logits", "too few", "no number", "error"],
)
def test_a_rerankers_response_is_checked(knowledge, model, scores, order):
    results = [{"index": index, "relevance_score": score} for index, score in enumerate(scores or [])]
    model.serve = lambda _: Reply({"results": results[::-1]}, 200 if scores else 500)
    base = knowledge.base(articles=PARKING, provider=model.provider(chat=False, rerankModel="judge"))
    knowledge.article(base, "staff", "Parking", "Staff park for free.", audience="internal")

    assert knowledge.found(base, "parking 4111 1111 1111 1111", threshold=0.2) == list(order)

    assert model.requests[0].path == "/v1/rerank" and "4111" not in model.received and "Staff" not in model.received


def test_entries_of_the_previous_release_work_and_are_renewed(stack, knowledge, model):
    base = knowledge.base(articles=ARTICLES | MANUAL, provider=model.provider(chat=False, embeddings=True))
    own = f"base = '{base}'"

    def count(condition):
        return int(sql(stack, f"SELECT count(*) FROM knowledge_entries WHERE {own} AND {condition}")[0])

    until_equal(lambda: count("has_passages"), 4)
    # That release stored each term of the text once, without marks, and two embeddings.
    sql(
        stack,
        f"""UPDATE knowledge_entries SET has_passages = NULL,
            embeddings = array_to_string((string_to_array(embeddings, ' '))[1:2], ' '),
            terms = split_part(terms, E'\\n', 1) || E'\\n' || (SELECT string_agg(DISTINCT term, ' ')
                FROM string_to_table(split_part(terms, E'\\n', 2), ' ') term WHERE term NOT IN ('|', '#'))
        WHERE {own}""",
    )
    assert count("terms NOT LIKE '%#%'") == 4

    assert knowledge.found(base, REFUND_QUESTION) == ["returns"]

    until_equal(lambda: count("terms LIKE '%#%'"), 4)
    knowledge.article(base, "new", "New", "It wakes the job.")
    until(lambda: count("has_passages") == 5, "new embeddings")
    assert knowledge.search(base, "cats in the cabin")[0]["passage"] == PETS


def test_words_and_codes_are_found_however_they_are_joined(knowledge):
    articles = {
        "wifi": ("Connecting to Wi-Fi", "Choose your network in the settings."),
        "login": ("Login problems", "If the login fails, clear your cookies."),
        "check": ("Online check-in", "Check-in opens a day before departure."),
        "drum": ("Error E-1042", "The drum is blocked."),
        "door": ("Error E1043", "The door is open."),
        "gift": ("Gift cards", "A gift card is valid for two years."),
        "mail": ("Changing your email address", "Do that in your profile."),
        "cover": ("Insurance", "Our war\u00adranty covers your car."),
        "pets": ("Pets", "One pet is free."),
    }
    base = knowledge.base(articles=articles)
    expected = {
        "How do I connect to the WiFi?": ["wifi"],
        "log in problems": ["login"],
        "when does checkin open": ["check"],
        "error E1042": ["drum"],
        "error E-1043": ["door"],
        "error E-1044": [],
        "how is a giftcard valid": ["gift"],
        "change e-mail address": ["mail"],
        "car warranty": ["cover"],
        "carpet": [],
    }

    assert {query: knowledge.found(base, query, threshold=0.6) for query in expected} == expected
    assert knowledge.found(base, "carpet", threshold=0.1) == []


def test_a_word_that_starts_with_a_lone_letter_is_found_as_well_without_its_hyphen(knowledge):
    base = knowledge.base(
        articles={"shirt": ("T-shirt sizes", "They run from S to XL."), "rain": ("Rain", "It is wet.")}
    )

    def matches(query):
        return [(match["article"], match["score"]) for match in knowledge.search(base, query)]

    assert knowledge.found(base, "tshirt") == ["shirt"]
    assert matches("tshirt") == matches("tshirts") == matches("t-shirt")
    assert matches("train") == []
