"""Conversations and colleagues are found as people type: without accents, vowel marks or another keyboard's letters."""

from support.conversation_search import found, marked, search, wait_for_found
from support.history import note

QUERIES = {
    "Łukasz Wałęsa, Søren Ærø and Işık live in Großstraße": ["lukasz walesa", "soren aero", "ISIK", "grossstrasse"],
    "Η παραγγελία της Ελένης": ["ΕΛΕΝΗΣ", "παραγγελια"],
    "أَيْنَ الفَاتُورَة؟ رقم ٤٨٢٩١": ["اين", "الفاتوره", "48291"],
    "كيف تحويل المبلغ": ["کیف", "تحـــويل"],
    "שָׁלוֹם, איפה החבילה": ["שלום"],
    "환불을 받고 싶어요": ["환불"],
    "ﾊﾞｯﾃﾘｰが壊れました": ["バッテリー", "ﾊﾞｯﾃﾘｰ"],
    "Die Rück\u00aderstattung fehlt": ["ruckerstattung"],
}


def test_a_conversation_is_found_by_other_spellings_of_its_words(centre, quality):
    sam = centre.agent("Sam Roy").api
    id = quality.play(*QUERIES, "Goodbye")
    wait_for_found(sam, "goodbye", [id])

    assert [query for queries in QUERIES.values() for query in queries if found(sam, query) != [id]] == []
    assert marked(search(sam, "الفاتوره")[0]) == "أَيْنَ [الفَاتُورَة]؟ رقم ٤٨٢٩١"
    assert marked(search(sam, "ruckerstattung")[0]) == "Die [Rück\u00aderstattung] fehlt"
    assert found(sam, "환전") == []


def test_a_colleague_is_offered_and_mentioned_without_the_accents_of_their_name(centre):
    chat = centre.chat()
    names = {"Öykü Aydın": "oyku aydin", "İpek Çelik": "İpe", "Łucja Wróbel": "lucja", "Seán O\u2019Néill": "o'neill"}
    ids = {name: centre.agent(name).id for name in names}

    def offered(query):
        items = chat.agent.api.get(f"{chat.path}/mention-choices", q=query)["items"]
        return [item["handle"] for item in items if item["id"] in ids.values()]

    assert {name: offered(query) for name, query in names.items()} == {name: [name] for name in names}
    added = chat.agent.api.post(f"{chat.path}/notes", note("@oyku aydin, @İpek Çelik and @Sean O'Neill: help?"))
    assert [each["text"] for each in added["mentions"]] == ["@oyku aydin", "@İpek Çelik", "@Sean O'Neill"]
