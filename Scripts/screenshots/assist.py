"""The manual's picture of a bot's hand-over and the copilot's suggestions."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.assist import Assisted, Handled
from support.assist_page import AssistPage
from support.browser import People
from support.centre import Centre
from support.knowledge import HOURS, intent, slot
from support.scripts import create_script, page, text
from support.site import Site
from support.stack import Stack

ARTICLES = {
    "exchanges": (
        "Exchanges",
        "You can exchange unworn items within 60 days. We send the new size as soon as the courier has scanned "
        "your parcel. The exchange is free.\n\n## What to pack\n\n- The item in its box\n- The packing slip\n\n"
        "Sale items can be refunded, but not exchanged.",
    ),
    "refunds": ("Refunds", "Refunds reach your account within 14 days."),
}
RETURN = intent(
    "return-item",
    "I want to return an item",
    "how do I send this back",
    "I need to return my boots",
    "return my order",
    "I would like to send back my jacket",
    "start a return",
    label="Return an item",
    slots=[slot("orderNumber", "What is your order number?", "pattern", formats=["FW-#####"])],
)


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack() as stack, Centre(stack, site.origin) as centre, People(browser, stack.url, site) as people:
        save(play(centre, people, screen)[0].page, "assist.png")


def play(centre: Centre, people: People, screen: Json) -> tuple[AssistPage, Handled]:
    assisted = Assisted(centre)
    knowledge = assisted.knowledge
    bot = knowledge.bot(intents=[RETURN, HOURS])
    label = centre.standard_response(
        "Return label", "I have emailed you a return label, {{customer.firstName}}. Any post office takes the parcel."
    )
    script = create_script(centre, page("condition", text("Ask whether the item was worn outdoors.")), name="Returns")
    rules = [{"when": "intent", "intent": "return-item"} | each for each in [{"response": label}, {"script": script}]]
    assisted.copilot(knowledgeBases=[knowledge.base(articles=ARTICLES)], bot=bot, suggestionRules=rules)

    chat = knowledge.chat(knowledge.flow(bot), name="Tom Becker")
    for message in ["I need to return my boots, they are too small.", "FW-23881"]:
        chat.say(message)
    chat.sessions()
    desktop = AssistPage(people.signed_in(assisted.agent, **screen))
    desktop.go_on_queue()
    desktop.accept_offer()
    expect(desktop.titles).to_have_count(2)
    desktop.send("Hi Tom, I have your order here. Would you like a refund or an exchange?")
    chat.visitor.api.put("/widget/read-mark", {"message": chat.visitor.messages()[-1]["id"]})
    chat.send("An exchange. How soon do you send the new size?")
    desktop.press("Exchanges", "Insert")
    desktop.press("Exchanges", "Helpful")
    desktop.composer.focus()
    return desktop, Handled(centre, assisted.agent, chat.visitor, chat.conversation)
