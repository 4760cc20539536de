"""WE01: automatic scores, from a customer's chat to the report on their agreement with evaluators."""

import pytest
from playwright.sync_api import expect

from support.browser import PHONE, assert_accessible
from support.feed import wait_for_agent_names
from support.quality import NO, YES, group, question, said
from support.report_api import wait_for_totals


def answer(page, question, option):
    page.get_by_role("group", name=question).get_by_role("radio", name=option, exact=True).check()


def confirm(page, name):
    page.get_by_role("button", name=name).click()
    page.get_by_role("dialog").get_by_role("button", name=name).click()
    expect(page.get_by_role("dialog")).to_be_hidden()


def test_WE01_check_20_every_interaction_is_scored_and_compared_with_evaluators(stack, centre, quality, people, model):
    prompt = question("prompt", assistance={"metric": "firstReplySeconds", "maximum": 3600, "whenMissing": NO})
    questions = [said("greeted", "good morning"), prompt, question("solved", assistance={}), question("tone")]
    form, eve, ann = quality.form(group("A", *questions), provider=model.provider()), quality.evaluator(), quality.agent
    quality.policy(scoring={"form": form})
    wait_for_agent_names(stack, [ann.id])
    model.reply("have refunded", {"solved": {"option": YES, "line": 1, "quote": "I have refunded your tent"}})
    model.reply("will look", {"solved": {"option": YES, "line": 1, "quote": "words that nobody said"}})

    # A customer chats with Ann, and two more chats follow. All three are scored without an evaluator.
    centre.visitor(centre.deployment(quality.queue)).say("My tent is torn.")
    conversation = centre.accept(ann)
    reply = {"text": "Morning! Sorry about that. I have refunded your tent in full."}
    ann.api.post(f"/conversations/{conversation}/messages", reply)
    ann.api.post(f"/conversations/{conversation}/end")
    chats = [quality.analysed(conversation)]
    chats += [
        quality.chat("Hello", f"Agent: Good morning, I {what}.") for what in ("will look", "have refunded your tent")
    ]
    scores = quality.scores(3)
    assert [(each["score"], each["answered"], each["omitted"]) for each in scores] == [
        (66.67, 3, 1),
        (100, 2, 2),
        (100, 3, 1),
    ]

    # Eve scores the first two without seeing the automatic answers, and the third with suggestions.
    quality.evaluate(chats[0], form, eve, greeted=YES, prompt=YES, solved=YES, tone=YES)
    quality.evaluate(chats[1], form, eve, greeted=YES, prompt=YES, solved=NO, tone=NO)
    page = people.signed_in(eve, f"/quality{quality.assign(chats[2], form, eve)}")
    page.get_by_role("button", name="Show suggestions").click()
    for _ in range(3):
        page.get_by_role("button", name="Accept", exact=True).first.click()
    answer(page, "Tone?", "Yes")
    confirm(page, "Release")

    # Ann sees the evidence and what was left out, and disputes the score.
    own = people.signed_in(ann, "/quality/evaluations")
    own.get_by_role("tab", name="My automatic scores").click()
    own.get_by_role("row").filter(has_text="66.7%").get_by_role("link").click()
    expect(own.get_by_text("Rules or a model answered 3 of 4 questions.")).to_be_visible()
    expect(own.get_by_role("group", name="Tone?")).to_contain_text("Left out of the automatic score")
    own.get_by_role("group", name="Solved?").get_by_role("button", name="I have refunded your tent").click()
    expect(own.get_by_role("list", name="Transcript").locator("[aria-current]")).to_contain_text("in full")
    assert_accessible(own)
    own.get_by_role("button", name="Ask for a review").click()
    own.get_by_label("What should be reviewed?").fill("“Morning” is a greeting.")
    own.get_by_role("dialog").get_by_role("button", name="Ask for a review").click()
    expect(own.get_by_text("You have asked for a review.")).to_be_visible()

    # Eve corrects it, and need not answer what was left out.
    page.goto(f"{centre.url}/quality/evaluations")
    page.get_by_role("link", name="Show them").click()
    page.get_by_role("link", name="Ann Lee").click()
    answer(page, "Greeted?", "Yes")
    confirm(page, "Release new score")
    expect(page.get_by_role("list", name="History")).to_contain_text("Eve Marsh rescored it to 100%")
    expect(page.get_by_role("group", name="Greeted?")).to_contain_text("Answered by a phrase: No")

    # The report compares the original automatic answers, and keeps assisted ones apart.
    page.goto(f"{centre.url}/quality/agreement?form={form}")
    expect(page.get_by_role("figure", name="Agreement", exact=True)).to_contain_text("4 of 5 answers, 2 interactions")
    rows = page.get_by_role("table", name="Questions").get_by_role("row")
    cells = ["Too few 50%", "9.4% to 90.6%", "0.00", "1 of 2", "1 of 2", "0"]
    expect(rows.filter(has_text="Greeted?").locator("[data-numeric=true]")).to_have_text(cells)
    expect(rows.filter(has_text="Solved?").get_by_role("cell").last).to_have_text("1")
    assert_accessible(page)
    page.set_viewport_size(PHONE)
    assert_accessible(page)
    page.get_by_role("table", name="Latest disagreements").get_by_role("link", name="No").first.click()
    expect(page.get_by_text("Scored automatically with 66.7%")).to_be_visible()

    api = quality.admin.api
    wait_for_totals(api, "evaluations", assigned=3, released=3, averageScore=pytest.approx(83.33, abs=0.1), disputed=0)
    wait_for_totals(api, "automaticScores", scored=3, averageAutomaticScore=100, disputed=1, corrected=1)
