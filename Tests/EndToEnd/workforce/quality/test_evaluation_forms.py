"""Versions, conditions and defaults of forms, and suggested answers."""

from support.api import pointers, refused
from support.quality import NO, YES, group, question, sheet


def test_an_evaluation_keeps_the_version_that_it_was_assigned_with(quality):
    api, eve, interaction = quality.admin.api, quality.evaluator(), quality.chat()
    form = quality.form()
    old = quality.assign(interaction, form, eve)
    publish = f"/evaluation-forms/{form}/publish"
    assert api.post(publish)["version"] == 1

    quality.create("evaluation-forms", "Service", groups=[group("New", question("listened"))])
    during_draft = quality.assign(interaction, form, quality.evaluator("Finn"))
    assert api.post(publish)["version"] == 2
    new = quality.assign(interaction, form, quality.evaluator("Gus"))

    assert [api.get(path)["summary"]["version"] for path in (old, during_draft, new)] == [1, 1, 2]
    assert "/sheet/answers/listened" in pointers(eve.api.request("POST", f"{old}/release", sheet(listened=YES)))
    assert eve.api.post(f"{old}/release", sheet(greeted=YES, solved=NO))["summary"]["score"] == 50
    refused(api.request("DELETE", f"/evaluation-forms/{form}"), 409)


def test_a_hidden_question_is_neither_required_nor_counted(quality):
    escalated = question("escalated", visibleIf={"question": "solved", "options": [NO]}, critical=True)
    informed = question("informed", visibleIf={"question": "escalated", "options": [YES]}, fatal=True)
    eve = quality.evaluator()
    path = quality.assign(quality.chat(), quality.form(group("A", question("solved"), escalated, informed)), eve)

    def scores(**options):
        found = eve.api.put(f"{path}/draft", sheet(**options))["scores"]
        return found["total"], found.get("critical"), found["isFatal"]

    assert scores(solved=YES, escalated=YES, informed=NO) == (100, None, False)
    assert scores(solved=NO, escalated=YES, informed=YES) == (66.67, 100, False)
    assert scores(solved=NO, escalated=YES, informed=NO) == (0, 100, True)
    assert pointers(eve.api.request("POST", f"{path}/release", sheet(solved=NO))) == ["/sheet/answers/escalated"]
    assert eve.api.post(f"{path}/release", sheet(solved=YES))["summary"]["score"] == 100


def test_default_answers_required_comments_and_stale_drafts(quality):
    form = quality.form(
        group("A", question("tone", type="range", maximum=3, commentRequired=True), defaultAnswer="highest"),
        group("B", question("upsold"), defaultAnswer="notApplicable"),
    )
    eve = quality.evaluator()
    path = quality.assign(quality.chat(), form, eve)
    start = eve.api.get(path)
    answers, draft = start["sheet"]["answers"], {"sheet": start["sheet"], "revision": start["revision"]}
    assert (answers["tone"]["option"], answers["upsold"]["notApplicable"]) == (3, True)

    assert pointers(eve.api.request("POST", f"{path}/release", draft)) == ["/sheet/answers/tone/comment"]
    assert pointers(eve.api.request("PUT", f"{path}/draft", sheet(tone=4))) == ["/sheet/answers/tone/option"]
    assert pointers(eve.api.request("PUT", f"{path}/draft", sheet(tone=None))) == ["/sheet/answers/tone/notApplicable"]
    answers["tone"]["comment"] = "Warm"
    saved = eve.api.put(f"{path}/draft", draft)
    assert saved["summary"]["state"] == "inProgress"
    refused(eve.api.request("POST", f"{path}/release", draft), 409)
    assert eve.api.post(f"{path}/release", draft | {"revision": saved["revision"]})["summary"]["score"] == 100


def test_suggestions_show_their_passages_and_decide_nothing(quality, model):
    greeting = quality.topic("Greeting", "good morning", speaker="agent")
    farewell = quality.topic("Farewell", "goodbye", speaker="agent")
    questions = [
        question("greeted", assistance={"topic": greeting, "whenFound": YES, "whenMissing": NO}),
        question("closed", assistance={"topic": farewell, "whenFound": YES, "whenMissing": NO}),
        question("solved", assistance={}),
        question("invented", assistance={}),
    ]
    form, eve = quality.form(group("A", *questions), provider=model.provider()), quality.evaluator()
    interaction = quality.chat("Card 4111111111111111, goodbye", "Agent: Good morning!", "Agent: It is refunded.")
    path = quality.assign(interaction, form, eve)
    model.reply("transcript", {"solved": {"option": YES, "line": 2}, "invented": {"option": YES, "line": 9}})

    def suggestions():
        items = eve.api.get(f"{path}/suggestions")["items"]
        return [(each["question"], each["option"], each["source"], each["lines"]) for each in items]

    by_topic = [("greeted", YES, "topic", [1]), ("closed", NO, "topic", [])]
    assert suggestions() == [*by_topic, ("solved", YES, "model", [2])]
    assert "It is refunded" in model.received and "41111111" not in model.received
    assert eve.api.get(path)["sheet"]["answers"] == {}
    for model.fault in ("error", "nonsense"):
        assert suggestions() == by_topic
