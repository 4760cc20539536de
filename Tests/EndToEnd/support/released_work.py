"""The work that waits in a release's installation."""

import uuid

from support.providers.mail import Mail
from support.users import User
from support.waiting import until_equal


def on_queue(centre, name):
    agent = User(centre.url, name, name, password=centre.stack.state["password"])
    centre.connect(agent)
    agent.go_on_queue()
    return agent


def assert_the_mail_is_answered(centre):
    stored = centre.stack.state["mail"]
    path = f"/conversations/{stored['conversation']}"
    with Mail(centre, fixed_port=centre.stack.state["smtpPort"]) as mail:
        mail.address = stored["mailbox"]
        mail.password = stored["smtpPassword"]
        agent = on_queue(centre, stored["agent"])
        assert centre.accept(agent) == stored["conversation"]
        agent.api.post(f"{path}/replies", {"clientId": uuid.uuid4().hex, "text": "It ships today."})
        [reply] = mail.expect(1)
        assert (reply.sent.to, reply["In-Reply-To"]) == (stored["customer"], stored["messageId"])
        assert reply.sent.text.startswith("It ships today.")

        mail.send(stored["customer"], "Thank you", answering=reply)
        until_equal(lambda: centre.transcript(stored["conversation"])[-1], ("customer", "Thank you"))
        until_equal(lambda: agent.api.get(f"{path}/messages")["items"][1]["delivery"]["state"], "sent")
        assert len(mail.outbox) == 1
