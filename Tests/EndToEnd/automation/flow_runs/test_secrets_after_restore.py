"""A secret stays concealed although a restore has removed the run that asked for it."""

from support.backups import back_up, roll_back
from support.fixtures import own_stack
from support.flow_runs import CONCEALED, PLEASE_REPEAT, Chatter, publish_flow, step

stack = own_stack()


def asking(centre, queue, is_sensitive):
    question = step("code", "ask", text="Code?", saveAs="code", sensitive=is_sensitive, invalid="agent")
    agent = step("agent", "transfer", queue=queue)
    return publish_flow(centre, question | {"timeoutSeconds": 900}, agent, name=f"Ask {is_sensitive}")


def texts(centre, conversation):
    return [text for _, text in centre.transcript(conversation)]


def test_the_answer_to_an_open_question_is_concealed_if_its_flow_asks_for_secrets(stack, centre, tmp_path):
    queue = centre.queue()
    secret, plain = (Chatter(centre, asking(centre, queue, flag), queue, name=f"Shop {flag}") for flag in (True, False))
    for chat in (secret, plain):
        chat.question()
    back_up(stack, tmp_path)
    roll_back(stack, tmp_path)

    for chat in (secret, plain):
        chat.send("73914")

    assert texts(centre, secret.conversation) == ["Hi", "Code?", CONCEALED, PLEASE_REPEAT]
    assert texts(centre, plain.conversation) == ["Hi", "Code?", "73914"]
