"""Acceptance checks of agent assist on digital channels."""

import time

import pytest
from playwright.sync_api import expect

from support.assist import BAGGAGE, PASSWORD, RETURNS
from support.assist_page import AssistPage
from support.browser import assert_accessible
from support.knowledge import REFUND_SENTENCE
from support.waiting import until_equal

# Two articles that match the query equally well. Without votes they are in the order of their ids.
TWINS = dict.fromkeys(["a", "b"], ("Baggage allowance", "Each passenger can check one suitcase."))
# Takes the time in the page, so that the test's own polling does not count.
NOTE_FIRST_SUGGESTION = """() => new MutationObserver(() => {
    if (document.querySelector(".suggestion")) window.suggestedAt ??= Date.now();
}).observe(document.body, { childList: true, subtree: true })"""


def test_EE31_check_1_a_matching_article_is_suggested_within_two_seconds(assisted, people):
    assisted.copilot()
    chat = assisted.chat("Hello")
    desktop = assisted.desktop(people, chat)
    expect(desktop.suggestions).to_contain_text("No suggestions yet")
    desktop.page.evaluate(NOTE_FIRST_SUGGESTION)

    sent_at = time.time()
    chat.visitor.say(RETURNS)

    expect(desktop.titles).to_have_text(["Returning an item"])
    assert desktop.page.evaluate("suggestedAt") / 1000 - sent_at <= 2
    expect(desktop.suggestions.locator("mark")).to_have_text(REFUND_SENTENCE)
    desktop.expand("Returning an item")
    expect(desktop.suggestions).to_contain_text("Gift cards cannot be returned.")
    expect(desktop.suggestions.locator("mark")).to_have_text(REFUND_SENTENCE)
    assert_accessible(desktop.page)


@pytest.mark.main_path
def test_EE31_check_3_one_click_puts_the_text_into_the_composer_without_sending_it(assisted, centre, people):
    copilot = assisted.copilot()
    chat = assisted.chat(RETURNS)
    desktop = assisted.desktop(people, chat)
    desktop.composer.fill("Good news.")

    desktop.press("Returning an item", "Insert")

    expect(desktop.composer).to_have_value(f"Good news. {REFUND_SENTENCE}")
    expect(desktop.composer).to_be_focused()
    until_equal(lambda: assisted.counts(copilot, "copied"), [1])
    desktop.send("Something else")
    assert centre.transcript(chat.id) == [("customer", RETURNS), ("agent", "Something else")]


def test_EE31_check_4_an_up_voted_article_ranks_before_its_equal(assisted, people):
    copilot = assisted.copilot(knowledgeBases=[assisted.knowledge.base(articles=TWINS)])
    chat = assisted.chat(BAGGAGE)
    assert chat.suggested() == ["a", "b"]
    helpful = assisted.desktop(people, chat).suggestions.get_by_role("button", name="Helpful", exact=True)

    helpful.nth(1).click()

    expect(helpful.nth(1)).to_have_attribute("aria-pressed", "true")
    until_equal(lambda: assisted.counts(copilot, "votesUp"), [1])
    assert assisted.chat(BAGGAGE).suggested() == ["b", "a"]


def test_EE31_check_5_a_down_voted_article_ranks_lower_only_in_its_own_knowledge_base(assisted):
    voted, other = (assisted.knowledge.base(name, TWINS) for name in ["Voted", "Other"])
    assisted.copilot(knowledgeBases=[voted])
    first = assisted.chat(BAGGAGE)
    assert first.suggested() == ["a", "b"]

    first.rate("a", vote="down")

    assert assisted.chat(BAGGAGE).suggested() == ["b", "a"]
    assisted.copilot(knowledgeBases=[other])
    assert assisted.chat(BAGGAGE).suggested() == ["a", "b"]


def test_EE31_check_6_a_queue_without_assist_has_no_suggestions(assisted, centre, people):
    copilot = assisted.copilot(queues=[centre.queue("Billing")])
    chat = assisted.ring(RETURNS)
    desktop = AssistPage(people.signed_in(assisted.agent)).go_on_queue()
    requests = desktop.record_requests()
    with desktop.page.expect_response("**/suggestions") as response:
        desktop.accept_offer()
    assert response.value.json() == {"isEnabled": False, "canSearch": False, "items": []}

    chat.visitor.say(BAGGAGE)
    desktop.expect_messages([RETURNS, BAGGAGE])
    expect(desktop.details).to_be_visible()
    expect(desktop.page.get_by_text("Suggestions").or_(desktop.top_suggestion)).to_have_count(0)
    chat.end()
    desktop.wrap_up("Advice")

    assert [name for name in requests if name in ("suggestions", "wrap-up-proposal")] == ["suggestions"]
    assert assisted.statistics(copilot)["suggestions"] == []


def test_EE31_check_7_the_agent_sees_the_intents_and_slots_of_the_bot(assisted, people):
    knowledge = assisted.knowledge
    chat = knowledge.chat(knowledge.flow(knowledge.bot()))
    for text in ["What are your opening hours?", "I want to book a flight to Paris", "agent please"]:
        chat.say(text)
    for number in range(12):
        chat.send(f"Still waiting {number}")
    desktop = AssistPage(people.signed_in(assisted.agent)).go_on_queue()

    desktop.accept_offer()

    for text in ["Asked for a person", "Opening hours", "Book flight", "Not finished", "Customer: What are your"]:
        expect(desktop.bot_summary).to_contain_text(text)
    expect(desktop.bot_summary.get_by_role("term")).to_have_text(["Destination"])
    expect(desktop.bot_summary.get_by_role("definition")).to_have_text(["Paris"])
    expect(desktop.bot_summary).to_be_in_viewport(ratio=1)


def test_EE31_check_8_the_dashboard_counts_presented_opened_and_copied_articles(assisted, centre, people):
    titles = ["Tents", "Boots", "Stoves", "Ropes", "Maps"]
    articles = {title.lower(): (title, f"{title} have a warranty of two years.") for title in titles}
    copilot = assisted.copilot(knowledgeBases=[assisted.knowledge.base(articles=articles)])
    chat = assisted.chat("Hello")
    desktop = assisted.desktop(people, chat)
    for count, title in enumerate([*titles, "Tents"], 1):
        chat.visitor.say(f"{title}?")
        expect(desktop.titles.first).to_have_text(title)
        expect(desktop.titles).to_have_count(min(count, 5))

    for title in ["Tents", "Boots", "Tents", "Stoves"]:
        desktop.expand(title)
    desktop.press("Boots", "Insert")
    desktop.press("Boots", "Insert")

    until_equal(lambda: assisted.counts(copilot, "presented", "opened", "copied"), [5, 3, 1])
    dashboard = people.signed_in(centre.user("Sue", ["supervisor"]), f"/automation/copilots/{copilot}?tab=dashboard")
    for name, count in {"Presented": "5", "Opened": "3", "Copied": "1"}.items():
        expect(dashboard.get_by_role("figure", name=name).get_by_role("strong")).to_have_text(count)


def test_EE31_check_9_a_query_without_an_answer_is_in_the_unanswered_list(assisted, centre, people):
    assisted.copilot()
    question = "Do you sell purple submarines?"
    chat = assisted.chat(question)
    assert chat.suggested() == []
    assert chat.suggest(query="zeppelin hire")["found"] == 0
    assert chat.suggest(query=PASSWORD)["found"] == 1

    report = assisted.knowledge.report(assisted.base)

    assert {each["text"]: each["count"] for each in report["topUnanswered"]} == {question: 1, "zeppelin hire": 1}
    assert [each["text"] for each in report["topAnswered"]] == [PASSWORD]
    page = people.signed_in(
        centre.user("Sue Park", ["supervisor"]), f"/automation/knowledge/{assisted.base}?tab=report"
    )
    unanswered = page.get_by_role("list", name="Top unanswered queries").get_by_role("listitem")
    expect(unanswered).to_contain_text([each["text"] for each in report["topUnanswered"]])
    expect(unanswered).to_have_count(2)


def test_EE31_check_12_the_suggestions_of_two_conversations_never_mix(assisted, people):
    assisted.copilot()
    zoe, tom = assisted.chat(RETURNS), assisted.chat(BAGGAGE, "Tom Becker")
    desktop = assisted.desktop(people, zoe)
    expect(desktop.titles).to_have_text(["Returning an item"])
    desktop.open("Tom")
    expect(desktop.titles).to_have_text(["Baggage allowance"])

    # The response for Tom arrives while Zoe is on screen.
    held = []
    desktop.page.route(f"**{tom.path}/suggestions", lambda route: held.append(route), times=1)
    with desktop.page.expect_request(f"**{tom.path}/suggestions"):
        tom.visitor.say(PASSWORD)
    desktop.open("Zoe")
    with desktop.page.expect_request_finished(lambda request: request.url.endswith("/suggestions")):
        held[0].continue_()

    desktop.press("Returning an item", "Insert")
    expect(desktop.titles).to_have_text(["Returning an item"])
    desktop.open("Tom")
    expect(desktop.titles).to_have_text(["Resetting your password", "Baggage allowance"])
    expect(desktop.composer).to_have_value("")
    assert (zoe.suggested(), tom.suggested()) == (["returns"], ["password", "baggage"])
