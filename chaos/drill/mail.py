"""The customers' mail server: it delivers their mail to the centre, and receives the replies."""

import contextlib
import email
import email.policy
import email.utils
import random
import smtplib
import time
from collections.abc import Callable, Iterator
from email.message import EmailMessage

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import Envelope

from drill.client import ATTEMPT_SECONDS, Endpoint, Entrance, Refused
from drill.ledger import Send
from support.providers.mail import text_of
from support.waiting import TIMEOUT_SECONDS

MAILBOX = "help@tandem.example.com"
SMALL_FILE_BYTES = 8_000
# Takes two rows of the file store.
LARGE_FILE_BYTES = 1_100_000
# Rows of digits would be searched for card numbers, which on a busy computer can take longer than an attempt.
DIGITS_TO_LETTERS = str.maketrans("0123456789", "ghijklmnop")


def address_of(key: str) -> str:
    return f"{key}@customer.example"


def file_of(key: str) -> bytes:
    """Returns a text file that differs for every key. One in a hundred is large."""
    size = LARGE_FILE_BYTES if key.endswith("10") else SMALL_FILE_BYTES
    return random.Random(key).randbytes(size // 2).hex().translate(DIGITS_TO_LETTERS).encode()


def deliver(entrance: Entrance, key: str) -> None:
    mail = EmailMessage(email.policy.SMTP)
    mail["From"], mail["To"], mail["Subject"] = address_of(key), MAILBOX, "My order"
    mail["Message-ID"], mail["Date"] = f"<{address_of(key)}>", email.utils.formatdate()
    mail.set_content(key)
    mail.add_attachment(file_of(key), "text", "plain", filename=f"{key}.txt")
    content = mail.as_bytes()

    def attempt(endpoint: Endpoint) -> None:
        try:
            smtp = smtplib.SMTP(endpoint.host, endpoint.smtp_port, "customer.example", ATTEMPT_SECONDS)
            with contextlib.closing(smtp):
                smtp.sendmail(address_of(key), MAILBOX, content)
        except (smtplib.SMTPRecipientsRefused, smtplib.SMTPResponseException) as error:
            code = error.recipients[MAILBOX][0] if isinstance(error, smtplib.SMTPRecipientsRefused) else error.smtp_code
            if code >= 500:
                raise Refused(f"SMTP {error}") from error
            raise

    entrance.repeat(f"SMTP {key}", attempt)


@contextlib.contextmanager
def receiving(host: str, port: int, received: Callable[[Send], None]) -> Iterator[None]:
    class Handler:
        async def handle_DATA(self, _server: object, _session: object, envelope: Envelope) -> str:
            mail = email.message_from_bytes(envelope.original_content or b"", policy=email.policy.default)
            key = text_of(mail).strip()
            if envelope.rcpt_tos != [address_of(key.removeprefix("re-"))]:
                key = f"{key} to {envelope.rcpt_tos}"
            files = [part.get_payload(decode=True) for part in mail.iter_attachments()]
            received(Send(key, str(mail["Message-ID"]), time.monotonic(), files == [file_of(key)]))
            return "250 OK"

    server = Controller(Handler(), host, port, server_hostname="customer.example", ready_timeout=TIMEOUT_SECONDS)
    server.start()
    try:
        yield
    finally:
        server.stop()
