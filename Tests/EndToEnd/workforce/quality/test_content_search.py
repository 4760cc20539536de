"""Search in transcripts, the strictness of topics, and the miner."""

from support.api import pointers
from support.waiting import until_equal

SEARCH = "/quality-interactions/search"


def test_exact_similar_and_not_similar_searches(quality):
    chats = [
        ("Please cancel my order",),
        ("The orders were cancelled",),
        ("Please cancel", "my order is late"),
        ("Hello", "Agent: Shall I cancel my order form?"),
        ("Where is my parcel?",),
    ]
    ids = [quality.analysed(id)["id"] for id in [quality.play(*lines) for lines in chats]]

    def found(*content):
        return sorted(map(ids.index, quality.search(content=content)))

    phrase = {"text": "cancel my order"}
    assert found(phrase) == [0, 3]
    assert found(phrase | {"speaker": "agent"}) == [3]
    assert found(phrase | {"match": "similar"}) == [0, 1, 2, 3]
    assert found(phrase | {"match": "similar", "speaker": "customer"}) == [0, 1, 2]
    assert found(phrase | {"match": "notSimilar"}) == [4]
    assert found({"text": "please"}, {"text": "late", "match": "notSimilar"}) == [0]
    assert found({"text": "order' OR 1=1 --%"}) == []
    [hit] = quality.admin.api.post(SEARCH, {"content": [{"text": "order form"}]})["items"]
    assert (hit["line"], hit["passage"]["text"]) == (1, "Shall I cancel my order form?")
    assert pointers(quality.admin.api.request("POST", SEARCH, {"content": [{"text": "?!"}]})) == ["/content/0/text"]


def test_pages_have_every_match_once_while_new_interactions_arrive(quality):
    interactions = quality.chats(*["A late parcel", "A refund"] * 5)
    queries = {"exact": "late parcel", "similar": "parcels late", "notSimilar": "refunds"}

    def page(match, cursor=None):
        query = {"content": [{"text": queries[match], "match": match}], "limit": 2, "cursor": cursor}
        return quality.admin.api.post(SEARCH, query)

    firsts = {match: page(match) for match in queries}
    quality.chat("A late parcel")

    for match, first in firsts.items():
        pages = [first]
        while cursor := pages[-1].get("nextCursor"):
            pages.append(page(match, cursor))
        ids = [hit["interaction"]["id"] for each in pages for hit in each["items"]]
        assert (len(pages), ids) == (3, sorted((each["id"] for each in interactions[::2]), reverse=True)), match
    assert pointers(quality.admin.api.request("POST", SEARCH, {"cursor": "next"})) == ["/cursor"]


def test_each_strictness_finds_more_than_the_one_above(quality):
    levels = ["exact", "high", "medium", "low"]
    topics = [quality.topic(level, "cancel premium subscription", strictness=level) for level in levels]
    quality.program(*topics)

    interactions = quality.chats(
        "Cancel premium subscription",
        "I cancelled premium subscriptions",
        "Cancel the expensive premium subscription",
        "This subscription is one to cancel",
        "I like the subscription",
    )

    assert [each["topics"] for each in interactions] == [sorted(topics[start:]) for start in range(5)]


def test_a_mined_topic_applies_to_past_interactions_and_is_not_proposed_again(quality):
    texts = ["I need to reset my password", "How do I reset the password?", "Please reset my password", "A late parcel"]
    ids = [each["id"] for each in quality.chats(*texts)]
    api = quality.admin.api

    mined = api.post("/topic-proposals", {})

    [proposal] = mined["proposals"]
    assert (mined["interactions"], proposal["name"], proposal["interactions"]) == (4, "Reset my password", 3)
    assert sorted(proposal["examples"]) == sorted(texts[:3])
    topic = quality.topic(proposal["name"], *proposal["phrases"])
    quality.program(topic)
    assert api.post("/quality-reanalyses", {}) == {"interactions": 4}
    until_equal(lambda: sorted(quality.search(topics=[topic])), sorted(ids[:3]))
    assert api.post("/topic-proposals", {})["proposals"] == []


def test_a_saved_search_belongs_to_its_user(quality):
    eve, finn = quality.evaluator().api, quality.evaluator("Finn").api
    search = {"id": "angry", "name": "Angry customers", "query": "maximumSentiment=-50"}

    eve.put("/saved-searches/angry", search)
    finn.delete("/saved-searches/angry")

    assert (eve.get("/saved-searches")["items"], finn.get("/saved-searches")["items"]) == ([search], [])
    eve.delete("/saved-searches/angry")
    assert eve.get("/saved-searches")["items"] == []
