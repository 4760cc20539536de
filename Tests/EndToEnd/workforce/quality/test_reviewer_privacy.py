"""Cards in reviewers' own texts, and the audit of their searches."""

import json
from datetime import date, timedelta

from support.quality import sheet

CARD = "She read out her card 4111 1111 1111 1111"
MASKED = "She read out her card •••• 1111"


def test_cards_are_masked_in_the_comments_of_an_evaluation(quality):
    evaluator, form = quality.evaluator(), quality.form()
    path = quality.assign(quality.chat(), form, evaluator)
    body = sheet(greeted=0, solved=0)
    body["sheet"]["comment"] = body["sheet"]["answers"]["solved"]["comment"] = CARD

    evaluator.api.post(f"{path}/release", body)
    quality.agent.api.post(f"{path}/dispute", {"comment": CARD})

    stored = json.dumps(evaluator.api.get(path), ensure_ascii=False)
    assert MASKED in stored and "4111 1111" not in stored


def test_cards_are_masked_in_a_coaching_note(centre, performance):
    path = performance.appointment(centre.agent("Ann"), date=str(date.today() + timedelta(2)))

    performance.supervisor.api.post(f"{path}/notes", {"text": CARD})

    assert [note["text"] for note in performance.supervisor.api.get(path)["notes"]] == [MASKED]


def test_a_search_is_audited_with_the_conversations_that_it_has_shown(centre, quality):
    wanted, _ = quality.chats("Cancel my order", "Thank you")
    eve = quality.evaluator()

    assert quality.search(eve.api, content=[{"text": "cancel my order"}]) == [wanted["id"]]

    [entry] = centre.user("Olga", ["compliance"]).api.get("/search-audit", user=eve.id)["items"]
    assert (entry["filters"], entry["conversations"]) == (["quality"], [wanted["conversation"]])
