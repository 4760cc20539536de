"""Several short messages as one turn.

The pause that ends a turn is longer here than a test waits. A reply without a move of the clock was therefore not held.
"""

import pytest

from support.flow_runs import Chatter, publish_flow, step
from support.knowledge import ANYTHING_ELSE, NOT_UNDERSTOOD, QUESTION
from support.messenger_users import OnWhatsApp
from support.providers.whatsapp import WhatsApp, options_of
from support.stack import Stack
from support.waiting import until, until_equal

PAUSE = 120


@pytest.fixture(scope="module")
def stack():
    stack = Stack(test_clock=True)
    stack.launcher = ["env", f"TANDEM_TURN_PAUSE_SECONDS={PAUSE}"]
    with stack:
        yield stack


def held(centre, conversation, action):
    """Performs an action, and waits until the run has moved its timer for it, which renews the lease."""
    lease = centre.conversation(conversation)["lease"]
    action()
    until(lambda: centre.conversation(conversation)["lease"] != lease, "the run to wait for more")


def asked(chat, question):
    """Waits until this question is the newest message, and the run waits for its answer."""

    def is_open():
        transcript = chat.centre.transcript(chat.conversation)
        return transcript[-1][1] == question and chat.run().get("question", {}).get("message") == len(transcript)

    until(is_open, question)


def begin(chat, question, text):
    """Sends the first message of a turn."""
    asked(chat, question)
    held(chat.centre, chat.conversation, lambda: chat.send(text))


def test_a_flow_reads_a_turn_whole_and_takes_a_complete_answer_at_once(stack, centre):
    wait = {"timeoutSeconds": 590, "invalid": "end"}
    flow = publish_flow(
        centre,
        step(
            "topic", "menu", text="Topic?", options=[{"label": "Billing"}, {"label": "Sales"}], saveAs="topic", **wait
        ),
        step("name", "ask", text="Name?", saveAs="name", **wait),
        step("order", "ask", text="Order?", answer="digits", valid="size(answer) == 6", saveAs="order", **wait),
        step("story", "ask", text="What happened?", saveAs="story", **wait),
        step("all", "say", text="{{topic}}|{{name}}|{{order}}|{{story}}"),
        step("end", "end"),
    )
    chat = Chatter(centre, flow, centre.queue(), disconnectSeconds=3600)

    begin(chat, "Topic?", "Well")
    chat.send("billing")
    asked(chat, "Name?")
    chat.send("Ann Lee")
    begin(chat, "Order?", "no idea")
    chat.send("let me look")
    stack.advance(seconds=PAUSE)
    begin(chat, "Order?", "481")
    chat.send("130")
    begin(chat, "What happened?", "my tent came today and")
    chat.send("one of the poles is bent")
    chat.send("Can I get another?")

    chat.ended("completed")
    story = "my tent came today and one of the poles is bent\nCan I get another?"
    assert chat.heard() == ["Topic?", "Name?", "Order?", "Order?", "What happened?", f"Billing|Ann Lee|481130|{story}"]


def test_a_bot_waits_for_the_rest_while_the_visitor_types(stack, centre, knowledge):
    chat = knowledge.chat(knowledge.flow(knowledge.bot(), timeoutSeconds=590))
    assert chat.opening == [QUESTION]

    begin(chat, QUESTION, "I want to")
    assert chat.say("book a flight to Paris") == ["On which day?"]
    begin(chat, "On which day?", "hmm")
    stack.advance(seconds=PAUSE - 40)
    socket = chat.visitor.connect()

    def type_beyond_the_pause():
        socket.send("typing")
        # The socket handles frames in order, and refuses this mark.
        socket.send("read", message="none")
        socket.expect("markFailed")
        stack.advance(seconds=45)

    # The feed can wake the run as soon as the visitor types.
    held(centre, chat.conversation, type_beyond_the_pause)
    assert chat.say("2031-05-04") == ["Booked: Paris on Sunday, 4 May 2031.", ANYTHING_ELSE]

    begin(chat, ANYTHING_ELSE, "zebra")
    chat.send("xylophone")
    stack.advance(seconds=PAUSE)
    until_equal(lambda: chat.heard()[2:], ["Booked: Paris on Sunday, 4 May 2031.", ANYTHING_ELSE, NOT_UNDERSTOOD])


def test_a_messengers_opening_turn_is_the_flows_input_and_a_button_is_not_held(centre):
    options = [{"label": "Talk to"}, {"label": "Other"}]
    flow = publish_flow(
        centre,
        step("echo", "say", text="You wrote: {{message}}"),
        step("menu", "menu", text="Next?", options=options, saveAs="choice", invalid="end"),
        step("done", "say", text="{{choice}}"),
        step("end", "end"),
        inputs=["message"],
    )
    with WhatsApp(centre) as whatsapp:
        maria = OnWhatsApp(whatsapp.connect(centre.queue(), {"flow": flow}))
        maria.write("Hi")
        [id] = centre.conversations(centre.queue(), 1)
        until_equal(lambda: centre.transcript(id), [("customer", "Hi")])
        maria.write("I have a question about")
        maria.write("my invoice")
        expected = ["You wrote: Hi\nI have a question about my invoice", "Next?"]
        until_equal(lambda: whatsapp.texts(maria.address), expected)

        button = options_of(whatsapp.accepted[-1]["interactive"])[0]
        maria.post("interactive", {"type": "button_reply", "button_reply": button})
        until_equal(lambda: whatsapp.texts(maria.address), [*expected, "Talk to"])
        [run] = centre.admin.get("/flow-runs", conversation=id)["items"]
        path = centre.admin.get(f"/flow-runs/{run['id']}")["path"]
        assert [visit["step"] for visit in path][:3] == ["echo", "menu", "done"]
