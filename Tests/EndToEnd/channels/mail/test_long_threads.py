"""Receiving, opening and answering a mail cost the same in a long thread as in a shorter one."""

import pytest
from playwright.sync_api import expect

from support.channels import ChannelAgent
from support.database_work import explain_statements, rows_read
from support.feed import sql
from support.mail_page import MailPage
from support.providers.mail import Mail
from support.stack import Stack
from support.waiting import until_equal


@pytest.fixture(scope="module")
def stack():
    with Stack() as stack:
        explain_statements(stack)
        yield stack


class Thread:
    def __init__(self, centre, mail):
        self.mail, self.customer, self.count = mail.connect(centre.queue()), mail.new_customer(), 1
        mail.write(self.customer, "Mail 1")
        self.agent = ChannelAgent(centre, centre.queue())
        self.agent.accept()

    def receive(self, count):
        for number in range(count):
            self.mail.write(self.customer, f"Mail {self.count + number + 1}")
        self.count += count
        newest = f"SELECT max(number) FROM channel_incoming WHERE conversation = '{self.agent.conversation}'"
        until_equal(lambda: sql(self.agent.centre.stack, newest), [str(self.count)])

    def answer(self):
        self.count = self.agent.reply("Thanks")
        self.agent.expect_delivery(self.count, "sent")

    def open(self):
        """Returns the numbers of the received mails whose facts a desktop gets."""
        api = self.agent.user.api
        [overview] = api.get("/conversation-overviews", ids=self.agent.conversation)["items"]
        api.get(f"{self.agent.path}/mail-defaults")
        return [each["number"] for each in overview["parts"]["channel"]["received"]]


def test_a_long_thread_costs_only_what_is_shown_and_loads_older_mails_on_request(stack, centre, people):
    def cost():
        with rows_read(stack) as rows:
            thread.receive(1)
            thread.open()
        return rows["channel_incoming"]

    def cost_of_answer():
        with rows_read(stack) as rows:
            thread.answer()
        return rows["channel_incoming"]

    with Mail(centre) as mail:
        thread = Thread(centre, mail)
        thread.receive(49)
        # A round of the search's index, which reads a whole thread's subjects, can fall into one of two attempts.
        shorter = min(cost() for _ in range(2))
        thread.receive(40)
        assert min(cost() for _ in range(2)) < shorter + 20
        assert thread.open() == list(range(45, 95))
        assert min(cost_of_answer() for _ in range(2)) < 40

        received = thread.agent.user.api.get(f"{thread.agent.path}/channel", after=0)["received"]
        assert [each["number"] for each in received] == list(range(1, 95))
        page = MailPage.of(people, thread.agent)
        expect(page.cards).to_have_count(50)
        page.desktop.act("Load older messages")
        expect(page.cards).to_have_count(96)
        expect(page.card(0)).to_contain_text(thread.customer)
