"""Spam, bounces, lists and loops, and the folder in which supervisors review them."""

import base64
import uuid

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.feed import postgres_client
from support.inbox import Inbox, filtered, raw_mail
from support.marker import traces
from support.postfix import Postfix
from support.providers.mail import Mail
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


def test_a_supervisor_of_the_division_reads_releases_and_deletes(stack, centre):
    inbox = Inbox(centre, lists="review")
    spam = raw_mail("A real order", X_Spam_Status="Yes, score=5.1")
    inbox.deliver(spam, spam, raw_mail(List_Id="<news.test>"), raw_mail(X_Loop=inbox.address, Subject="Round 100%"))
    inbox.deliver(raw_mail("Clean", X_Spam_Status="No, score=0.1 tests=BAYES_00"))
    inbox.expect("Clean")
    items = filtered(centre, 3)
    assert [item["reason"] for item in items] == ["spam", "list", "loop"]

    path = f"/filtered-mail/{items[0]['id']}"
    supervisor, stranger = (stack.api("supervisor", divisions=[each]) for each in (centre.division, "other"))
    assert stranger.get("/filtered-mail")["items"] == []
    for call in [("GET", path), ("GET", f"{path}/original"), ("POST", f"{path}/release"), ("DELETE", path)]:
        refused(stranger.request(*call), 404)
        refused(stack.api("agent").request(*call), 403)
    assert supervisor.get("/filtered-mail", reason="list")["items"] == [items[1]]
    assert supervisor.get("/filtered-mail", q="%")["items"] == [items[2]]
    assert supervisor.get(path)["text"] == "A real order"
    assert supervisor.request("GET", f"{path}/original").content.endswith(spam)

    supervisor.post(f"{path}/release")
    supervisor.delete(f"/filtered-mail/{items[1]['id']}")

    inbox.expect("Clean", "A real order")
    assert filtered(centre, 1) == [items[2]]


def test_a_bounce_from_postfix_marks_the_reply(stack, centre):
    routes = {f"{centre.division}.example": f"lmtp:inet:127.0.0.1:{stack.lmtp_port}"}
    with Postfix(routes, smtpd_reject_unlisted_recipient="no") as postfix:
        inbox = Inbox(centre, smtp={"host": "127.0.0.1", "port": postfix.port, "security": "none"})
        agent = ChannelAgent(centre, inbox.queue)
        inbox.deliver(raw_mail(From="gone@customer.example"))
        agent.accept()

        delivery = agent.expect_delivery(agent.reply("Hi"), "failed")

    assert delivery["reason"] == "Not delivered to gone@customer.example: No such domain"
    assert filtered(centre, 1)[0]["reason"] == "bounce"
    assert inbox.threads() == [["Hello", "Hi"]]


def test_lists_and_an_unmarked_responder_reach_agents_without_endless_acknowledgements(centre):
    with Mail(centre) as mail:
        mail.connect(centre.queue(), {"acknowledgement": "Thank you", "repeatResponseHours": 0}, spam="route")
        robot, last = mail.new_customer(), mail.new_customer()
        mail.send(mail.new_customer(), "News", Precedence="bulk")
        mail.send(mail.new_customer(), "Offer", X_Spam_Flag="YES")
        for number in range(12):
            mail.send(robot, f"Ticket {number}")
        centre.conversations(centre.queue(), 14)
        mail.send(last, "Hello")
        until_equal(lambda: sorted(each.to for each in mail.sent()), sorted([robot] * 10 + [last]))


@pytest.mark.parametrize("is_known_first", [True, False])
def test_filtered_mail_is_exported_and_erased_with_its_sender(stack, centre, is_known_first):
    inbox, marker = Inbox(centre), uuid.uuid4().hex
    sender = centre.email(marker)
    if is_known_first:
        customer = centre.customer("Ann", emails=[sender])
        until(lambda: centre.admin.get("/customers", email=sender)["items"], "the address to be known")
    inbox.deliver(raw_mail(marker, From=sender, X_Spam="Yes"), raw_mail(X_Spam="Yes"))
    other = filtered(centre, 2)[1]
    if not is_known_first:
        due = "SELECT count(*) FROM jobs JOIN mail_filtered mail ON key = mail.id::text AND run_at < time + '1 hour'"
        until_equal(lambda: postgres_client(stack, "psql", "-Atc", f"{due} WHERE kind = 'mail.filtered'"), "0\n")
        inbox.deliver(*[raw_mail(marker, From=sender, Subject=marker)] * 2)
        path = inbox.only_message()["path"]
        customer = centre.admin.get(path)["customerId"]
        centre.admin.post(f"{path}/abandon")
    name = "filteredMail" if is_known_first else "filteredMailByAddress"
    exported = until(lambda: centre.admin.get(f"/customers/{customer}/export")["applications"][name], "the export")
    assert [item["from"] for item in exported] == [sender]

    centre.admin.delete(f"/customers/{customer}")

    assert filtered(centre, 1) == [other]
    until_equal(lambda: traces(stack, marker), [])


def test_spooled_mail_that_cannot_be_routed_is_kept_until_it_expires(stack, centre):
    inbox, marker = Inbox(centre), uuid.uuid4().hex
    content = base64.b64encode(raw_mail(Subject=marker)).decode()
    rows = f"(0, 'deleted', '{content}', 0), (0, '{inbox.id}', '{content}', 2)"
    postgres_client(stack, "psql", "-c", f"INSERT INTO mail_spool (lane, mailbox, content, crashes) VALUES {rows}")

    items = filtered(centre, 1) + centre.admin.get("/filtered-mail", q=marker)["items"]
    assert [item["reason"] for item in items] == ["unreadable", "noMailbox"]
    for item in items:
        refused(centre.admin.request("POST", f"/filtered-mail/{item['id']}/release"), 409)

    stack.advance(hours=30 * 24 + 1)
    filtered(centre, 0)
    until_equal(lambda: traces(stack, marker), [])


def test_the_page_releases_and_deletes(centre, people):
    inbox = Inbox(centre)
    inbox.deliver(raw_mail("<b>Two tents</b>", X_Spam="Yes"), raw_mail(Subject="Automatic reply: Hi"))
    filtered(centre, 2)
    page = people.signed_in(centre.user("Sue", ["supervisor"]), "/filtered-mail")
    expect(page.get_by_role("row")).to_have_count(3)
    assert_accessible(page)

    page.get_by_role("link", name="My order").press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("<b>Two tents</b>")
    assert_accessible(page)
    page.get_by_role("button", name="Release to queue").click()
    inbox.expect("<b>Two tents</b>")

    page.get_by_role("link", name="Automatic reply: Hi").click()
    page.get_by_role("button", name="Delete").click()
    page.get_by_role("dialog", name="Delete this email?").get_by_role("button", name="Delete").click()
    expect(page.get_by_text("No spam")).to_be_visible()
