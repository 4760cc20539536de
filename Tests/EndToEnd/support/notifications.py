"""Messages that the centre starts: by API, and by campaigns over mail."""

import contextlib

import pytest

from support.outbound import account_of
from support.providers.mail import Mail
from support.waiting import until, until_equal


class Notification:
    """A message that is sent by the API, by default as the division's integration."""

    def __init__(self, provider, to, api=None, **fields):
        self.api = api or provider.centre.integration
        self.id = self.api.post("/notifications", notification(provider, to, **fields))["id"]

    def read(self):
        return self.api.get(f"/notifications/{self.id}")

    def expect(self, *results):
        """Waits until the attempt has ended with one of these results, and returns it."""
        until_equal(lambda: ("endedAt" in (now := self.read()) and now["result"] in results) or now, True)
        return self.read()

    def expect_accepted(self):
        return self.expect("sent", "delivered")


def notification(provider, to, **fields):
    """Returns the body of a request. Without a template, it has a text and a subject."""
    content = {} if "template" in fields else {"text": "Hello", "subject": "News"}
    return {"account": account_of(provider), "to": to, **content, **fields}


def delivery_of(centre, attempt):
    """Returns the delivery state that the attempt's conversation shows for its message."""
    return centre.admin.get(f"/conversations/{attempt['conversation']}/messages")["items"][-1].get("delivery", {})


def suppression_of(centre, address):
    """Returns the source of the address's entry in the suppression list, if it has one."""
    items = centre.admin.get("/consents", q=address)["items"]
    return next((item["source"] for item in items if item["state"] == "optedOut"), None)


def wait_for_fault(provider):
    until(lambda: "sending" in [fault["activity"] for fault in provider.status()["faults"]], "a failure to send")


def add_sending_domain(centre, **fields):
    """Makes the domain of the division's addresses a sending domain, and returns its DNS record."""
    path = f"/sending-domains/{centre.division}"
    centre.admin.put(path, {"name": f"{centre.division}.example", **fields})
    return centre.admin.get(f"{path}/record")


@contextlib.contextmanager
def signing_mailbox(centre, queue, **fields):
    with Mail(centre, "News") as mail:
        add_sending_domain(centre)
        yield mail.connect(queue, **fields)


def mailbox_fixture():
    """Returns the fixture of a mailbox that can send notifications: `mail = mailbox_fixture()`."""

    @pytest.fixture(name="mail")
    def fixture(centre):
        with signing_mailbox(centre, centre.queue()) as mail:
            yield mail

    return fixture


def number_fixture(**fields):
    """Returns the fixture of a connected SMPP number: `sms = number_fixture()`."""

    @pytest.fixture(name="sms")
    def fixture(centre, smsc):
        return smsc.connect(centre.queue(), **fields)

    return fixture
