"""Mail that Microsoft Graph's list of changes leaves out."""

import pytest

from support.inbox import raw_mail
from support.providers.microsoft365 import Microsoft365
from support.waiting import until

pytestmark = pytest.mark.moves_clock


def test_a_mail_that_returns_to_the_folder_without_a_reported_change_arrives_once(stack, centre):
    queue = centre.queue()
    with Microsoft365(centre, "Orders") as mailbox:
        mailbox.deliver(raw_mail("History"), age=86_400)
        mailbox.deliver(raw_mail("Moved back", From="kim@customer.example"), age=60, folder="archive")
        for number in range(3):
            mailbox.deliver(raw_mail("Listed", From=f"customer{number}@customer.example"), age=30)
        mailbox.connect(queue)
        listed = centre.conversations(queue, 3)
        _, moved, *_ = mailbox.items.values()

        moved.folder = "inbox"
        stack.advance(minutes=16)

        [late] = set(centre.conversations(queue, 4)) - set(listed)
        assert until(lambda: centre.transcript(late), "the mail") == [("customer", "Moved back")]
        assert len([each for each in mailbox.server.requests if each.path.endswith("/$value")]) == 4
