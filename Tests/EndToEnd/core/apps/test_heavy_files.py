"""Files within the allowed sizes that are made to fill a parser's memory leave an instance small."""

import base64
import smtplib

import pytest

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.documents import BYTES
from support.fixtures import own_stack
from support.heavy_files import calendar, raw_workbook
from support.memory import PeakGrowth
from support.providers.mail import Mail, html_of
from support.waiting import TIMEOUT_SECONDS

stack = own_stack()

WORKBOOK_MEGABYTES, OTHER_MEGABYTES = 50, 100
NUMBERS = b"<row><c><v>1</v></c></row>" * 2
WORKBOOKS = {
    "one long text in every cell": lambda: raw_workbook(
        (b"<row>" + b'<c t="s"><v>0</v></c>' * 16 + b"</row>") * 120, strings=b"<si><t>%b</t></si>" % (b"x" * 60_000)
    ),
    "styles": lambda: raw_workbook(NUMBERS, styles=b"<xf/>" * 500_000),
    "merged cells": lambda: raw_workbook(NUMBERS, b'<mergeCell ref="A1:A2"/>' * 320_000),
}


@pytest.fixture(autouse=True)
def _stays_small(stack, request):
    growth = PeakGrowth(stack.process("apps").pid)
    yield
    assert growth.megabytes() < (WORKBOOK_MEGABYTES if "workbook" in request.node.name else OTHER_MEGABYTES)


def test_a_calendar_that_needs_too_much_memory_is_refused(centre):
    content = calendar("DTSTART:20300101", *["CATEGORIES:" + "a," * 400] * 2_500)

    response = centre.admin.request("POST", "/holiday-previews", content=content, headers=BYTES)

    assert "256 MB of memory" in refused(response, 422, "unreadable-calendar")["detail"]


@pytest.mark.parametrize("kind", WORKBOOKS)
def test_a_workbook_is_read_within_its_budgets(centre, kind):
    response = centre.admin.request("POST", "/table-conversions", content=WORKBOOKS[kind](), headers=BYTES)

    assert response.status_code == 200, response.text[:500]


def test_a_mail_of_millions_of_lines_reaches_its_queue(stack, centre):
    lines = base64.b64encode(b"\x89PNG\r\n\x1a\n\0") + b"\r\n" * 3_000_000
    with Mail(centre) as mail:
        mail.connect(centre.queue())
        header = f"From: {mail.new_customer()}\r\nContent-Type: image/png\r\nContent-Transfer-Encoding: base64\r\n\r\n"
        with smtplib.SMTP("127.0.0.1", stack.smtp_port, "customer.example", TIMEOUT_SECONDS) as smtp:
            smtp.sendmail("maya@customer.example", [mail.address], header.encode() + lines)

        centre.conversations(centre.queue(), 1)


def test_a_mail_with_a_long_body_is_forwarded_whole(centre):
    line, count = "A line of an ordinary but very long report that goes on and on", 5_000
    with Mail(centre) as mail:
        original = mail.connect(centre.queue()).compose(mail.new_customer(), f"{line}\n" * count)
        original.add_attachment(b"%PDF-1.7", "application", "pdf", filename="bill.pdf")
        mail.deliver(original)
        agent = ChannelAgent(centre, centre.queue())
        agent.accept()

        agent.reply("See", mail={"action": "forward", "to": ["depot@carrier.example"], "html": "<b>See</b>"})

        [sent] = mail.expect(1)
    assert html_of(sent).count(line) == count
    assert sent.sent.files == [b"%PDF-1.7"]


def test_a_large_mail_keeps_its_header_its_files_and_an_attached_mail(centre):
    scan = b"%PDF-1.7" + bytes(range(256)) * 2_000
    with Mail(centre) as mail:
        original = mail.connect(centre.queue()).compose(mail.new_customer(), "Two files", subject="Größe")
        original.add_attachment(scan, "application", "pdf", filename="scan.pdf")
        original.add_attachment(mail.compose("depot@carrier.example", "On its way"), filename="depot.eml")
        mail.deliver(original)
        agent = ChannelAgent(centre, centre.queue())
        agent.accept()
        subject = agent.channel()["received"][0]["details"]["subject"]

    [message] = agent.messages()
    files = {
        file["name"]: agent.user.api.request("GET", f"{agent.path}/files/{file['url'].rsplit('/')[-1]}").content
        for file in message["attachments"]
    }
    assert (message["text"], subject) == ("Two files", "Größe")
    assert files["scan.pdf"] == scan and files["depot.eml"].rstrip().endswith(b"On its way")


def test_a_page_of_millions_of_lines_is_refused_for_its_length(knowledge):
    response = knowledge.upload(knowledge.base(articles={}), "long.md", b"First" + b"\n" * 2_000_000 + b"Last")

    assert response.status_code == 422 and "50000" in response.text.replace(",", "")


def test_a_long_name_is_not_repeated_for_each_refused_value_below_it(centre):
    name = "n" * 20_000

    response = centre.agent("Ann").api.request("PUT", "/mail-signature", {"text": "", name: ["\0"] * 5_000})

    assert pointers(response) == [f"/{name}", f"/{name}/0"]


def test_html_whose_unclosed_element_would_be_repeated_to_megabytes_is_refused(centre):
    html = f'<p><font face="{"x" * 20_000}">' + "x<p>" * 500

    response = centre.agent("Ann").api.request("PUT", "/mail-signature", {"text": "", "html": html})

    assert pointers(response) == ["/html"]
