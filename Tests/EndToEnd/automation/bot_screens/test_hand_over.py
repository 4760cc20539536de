"""What the desktop shows of a dialog that a bot has given up, and the trial of such a dialog."""

from playwright.sync_api import expect

from support.assist_page import AssistPage
from support.browser import assert_accessible
from support.knowledge import FLIGHT, HAND_OVER, HOURS, REFUND_QUESTION

LABELLED = [FLIGHT | {"label": "Book a flight"}, HOURS | {"label": "Opening hours"}]


def take_over(knowledge, people):
    desktop = AssistPage(people.signed_in(knowledge.centre.agent("Ann Lee", knowledge.queue))).go_on_queue()
    desktop.accept_offer()
    return desktop


def test_the_agent_sees_the_values_and_the_one_at_which_the_bot_gave_up(knowledge, people):
    chat = knowledge.chat(knowledge.flow(knowledge.bot(knowledgeBases=[knowledge.base()])), REFUND_QUESTION)
    for text in ["Book a flight to Rome", "actually, never mind", "Book a flight on 4 May 2031", "Atlantis"]:
        chat.say(text)
    assert chat.say("Lilliput") == [HAND_OVER]

    desktop = take_over(knowledge, people)

    card = desktop.bot_summary
    expect(card).to_contain_text("The bot could not use the customer's answers.")
    expect(card.locator(".summary-task")).to_contain_text(
        ["Cancelled by the customer", "Still missing: Destination", "Articles sent"]
    )
    expect(card.get_by_role("definition")).to_have_text(["Rome", "Sunday, 4 May 2031", "Returning an item"])
    assert_accessible(desktop.page)


def test_the_agent_sees_what_was_not_understood_and_what_it_may_mean(knowledge, model, people):
    model.reply("Message:", {"intent": ["book-flight", "opening-hours"]})
    bot = knowledge.bot(intents=LABELLED, provider=model.provider(), recognition="languageModel", retries=0)
    chat = knowledge.chat(knowledge.flow(bot), "Sunday at the <b>airport</b>")
    assert chat.say("The airport, on Sunday") == [HAND_OVER]

    card = take_over(knowledge, people).bot_summary

    expect(card).to_contain_text("The bot could not tell what the customer wants.")
    expect(card.get_by_role("definition")).to_have_text(
        ["“Sunday at the <b>airport</b>” “The airport, on Sunday”", "Book a flight / Opening hours"]
    )


def test_the_trial_shows_a_question_back_a_read_back_and_the_cause_of_a_hand_over(centre, knowledge, model, open_as):
    model.reply("Message:", {"intent": None})
    model.reply("Message: Paris", {"intent": ["book-flight", "opening-hours"]})
    bot = knowledge.bot(intents=LABELLED, provider=model.provider(), recognition="languageModel")
    editor = open_as("rulesAuthor", f"bots/{bot}?tab=settings")
    confirms = editor.page.get_by_label("Confirm before acting")
    expect(confirms.locator("option:checked")).to_have_text("If the task changes another system")
    confirms.select_option(label="Always")
    editor.tab("Intents")
    editor.field("Name in a read-back", "Slot 2").fill("Departure")

    editor.say("Paris on 4 May 2031", "Did you mean one of these?")
    expect(editor.chat).to_contain_text("Asks back: Book a flight or Opening hours")
    editor.say("Book a flight", "Destination: Paris. Departure: Sunday, 4 May 2031. Shall I go ahead?")
    editor.say("perhaps", "Shall I go ahead?")
    editor.say("hard to say", HAND_OVER)

    expect(editor.chat).to_contain_text("The customer neither confirmed nor declined.")
    assert_accessible(editor.page)
    editor.field("Read-back").select_option(label="Never")
    editor.publish()
    stored = centre.admin.get(f"/bots/{bot}")
    assert (stored["confirms"], stored["intents"][0]["confirms"]) == (True, False)
