"""A mailbox that only receives, for mail that a test writes byte by byte."""

import smtplib
import uuid

from support.api import Json
from support.centre import Centre
from support.waiting import TIMEOUT_SECONDS, until, until_equal


def smtp(port: int) -> smtplib.SMTP:
    return smtplib.SMTP("127.0.0.1", port, "customer.example", TIMEOUT_SECONDS)


def raw_mail(text: str = "Hello", **fields: str | None) -> bytes:
    """An underscore in a field's name stands for a hyphen, and None leaves the field out."""
    usual = {"From": "ann@customer.example", "Subject": "My order", "Message_ID": f"<{uuid.uuid4().hex}@test>"}
    header = "".join(f"{name.replace('_', '-')}: {value}\n" for name, value in (usual | fields).items() if value)
    return f"{header}\n{text}\n".replace("\n", "\r\n").encode(errors="surrogateescape")


class Inbox:
    def __init__(self, centre: Centre, name: str = "orders", **fields: Json) -> None:
        self.centre = centre
        self.address = centre.email(name)
        self.queue = centre.queue(name)
        self.document = {"address": self.address, "division": centre.division, "routing": {"queue": self.queue}}
        self.id = centre.create("mailboxes", name, **self.document | fields)

    def deliver(self, *mails: bytes, port: int | None = None, to: str | None = None) -> None:
        with smtp(port or self.centre.stack.smtp_port) as client:
            for mail in mails:
                client.sendmail("sender@customer.example", to or self.address, mail)

    def threads(self) -> list[list[str]]:
        """Returns the texts of each conversation, sorted."""
        items = self.centre.admin.get("/conversations", queue=self.queue, limit=500)["items"]
        return sorted([text for _, text in self.centre.transcript(item["id"])] for item in items)

    def expect(self, *texts: str) -> None:
        """Waits until there is one conversation for each text, and no other."""
        until_equal(self.threads, sorted([text] for text in texts))

    def status(self) -> Json:
        items = self.centre.admin.get("/channel-status")["items"]
        return next(item for item in items if item["account"]["id"] == self.id)

    def only_message(self) -> Json:
        """Returns the only conversation's first message, with its `details` and the conversation's `path`."""
        path = f"/conversations/{self.centre.conversations(self.queue, 1)[0]}"
        admin = self.centre.admin
        facts = until(lambda: admin.request("GET", f"{path}/channel").json().get("received"), "the mail")[0]
        return admin.get(f"{path}/messages")["items"][-1] | {"details": facts["details"], "path": path}


def filtered(centre: Centre, count: int) -> list[Json]:
    """Waits until the division has exactly this many filtered mails, and returns them oldest first."""
    api = centre.stack.api("supervisor", divisions=[centre.division])
    until_equal(lambda: len(api.get("/filtered-mail")["items"]), count)
    return list(api.get("/filtered-mail")["items"][::-1])
