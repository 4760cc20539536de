"""Single messages by API: repetitions, content, and refusals."""

import html
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import pointers, refused
from support.marker import traces
from support.notifications import Notification, mailbox_fixture, notification, number_fixture, wait_for_fault
from support.providers.mail import text_of
from support.providers.smpp import Smsc
from support.waiting import until, until_equal

mail = mailbox_fixture()
sms = number_fixture()


def test_an_idempotency_key_sends_one_message_for_each_caller(centre, sms):
    number = sms.new_customer()

    def send(api=centre.integration, to=number):
        return api.request("POST", "/notifications", notification(sms, to), headers={"Idempotency-Key": number})

    with ThreadPoolExecutor(4) as pool:
        responses = list(pool.map(lambda _: send(), range(4)))
    Notification(sms, number, text="Later").expect_accepted()
    responses.append(send())

    assert {(each.status_code, each.json()["id"]) for each in responses} == {(202, responses[0].json()["id"])}
    assert pointers(send(to=sms.new_customer())) == ["/to"]
    assert send(centre.admin).json()["id"] != responses[0].json()["id"]
    assert len(centre.integration.get("/campaign-attempts")["items"]) == 3
    until_equal(lambda: sorted(sms.texts(number)), ["Hello", "Hello", "Later"])


def test_identical_requests_without_a_key_send_one_message(centre, sms):
    number, other = sms.new_customer(), sms.new_customer()

    def send(to=number, **fields):
        return centre.integration.request("POST", "/notifications", notification(sms, to, **fields)).json()["id"]

    with ThreadPoolExecutor(4) as pool:
        ids = set(pool.map(lambda _: send(), range(4)))
    until(lambda: sms.texts(number), "the message")
    ids.add(send())

    assert len(ids) == 1
    assert len(ids | {send(text="Later"), send(other), Notification(sms, number).id}) == 4
    until_equal(lambda: sorted(sms.texts(number)), ["Hello", "Hello", "Later"])


def test_a_sensitive_text_reaches_only_its_recipient(stack, centre, sms):
    number, code = sms.new_customer(), f"secret{centre.division[::-1]}"
    with sms.failing():
        message = Notification(sms, number, text=f"Your code is {code}", sensitive=True)
        wait_for_fault(sms)
        assert traces(stack, code) == []

    attempt = message.expect_accepted()

    assert sms.texts(number) == [f"Your code is {code}"]
    assert [text for _, text in centre.transcript(attempt["conversation"])] == ["[Sensitive message]"]
    assert code not in str(attempt) and traces(stack, code) == []


def test_a_sensitive_mail_keeps_a_code_in_its_subject_out_of_the_conversation(centre, mail):
    content = {"subject": "Your code is 905311", "text": "Enter 905311"}

    attempt = Notification(mail, mail.new_customer(), sensitive=True, **content).expect("sent")

    assert mail.expect(1)[0]["Subject"] == content["subject"]
    assert "905311" not in str([centre.conversation(id := attempt["conversation"]), centre.transcript(id)])


def test_values_stay_text_in_the_subject_the_body_and_html(outbound, mail):
    name = '<b>Tom & "Jerry\'s"</b> {{email}} =?utf-8?q?x?=\r\nBcc: other@customer.example'
    parts = {"subject": "For {{name}}", "text": "Hello {{name}}", "html": '<p title="{{name}}">{{name}}</p>'}
    template, address = outbound.create("notification-templates", "Greeting", **parts), mail.new_customer()

    Notification(mail, address, template=template, values={"name": name, "email": "filled twice"}).expect("sent")

    [received] = mail.expect(1)
    assert (received.envelope.rcpt_tos, received["Bcc"]) == ([address], None)
    # The space keeps a reader from decoding an encoded word.
    assert received["Subject"] == f"For {name}".replace("\r\n", " ").replace("=?", "= ?")
    assert text_of(received) == f"Hello {name}".replace("\r", "")
    escaped = html.escape(name).replace("&#x27;", "&#39;")
    assert received.get_body(["html"]).get_content().split() == f'<p title="{escaped}">{escaped}</p>'.split()


@pytest.mark.parametrize(("text", "parts"), [("a" * 160, 1), ("a" * 159 + "€", 2), ("ж" * 70, 1), ("ж" * 135, 3)])
def test_the_preview_counts_the_parts_that_are_sent(centre, sms, text, parts):
    preview = centre.integration.post("/notification-previews", {"text": "{{body}}", "values": {"body": text}})

    attempt = Notification(sms, sms.new_customer(), text=text).expect_accepted()

    assert (preview["text"], preview["variables"], preview["isUnicode"]) == (text, ["body"], "ж" in text)
    assert preview["parts"] == attempt["parts"] == len(sms.parts()) == parts


def test_a_bad_request_names_its_field_and_sends_nothing(centre, other_centre, outbound, sms, mail):
    number, address = sms.new_customer(), mail.new_customer()
    template = outbound.create("notification-templates", "Greeting", text="Hello {{name}}")
    elsewhere = {"division": other_centre.division}
    foreign_template = other_centre.create("notification-templates", "Greeting", text="Hello", **elsewhere)
    foreign_list = other_centre.create("do-not-contact-lists", "Blocked", **elsewhere)

    with Smsc(other_centre) as foreign:
        for request, pointer in [
            (notification(foreign.connect(other_centre.queue()), number), "/account"),
            (notification(sms, number, account="queues/none"), "/account"),
            (notification(sms, address), "/to"),
            (notification(mail, number), "/to"),
            (notification(mail, f"{address}, {mail.new_customer()}"), "/to"),
            (notification(sms, "4.91E+11"), "/to"),
            (notification(sms, number, text=" "), "/text"),
            (notification(sms, number, text="a" * 1601), "/text"),
            (notification(sms, number, template=template, text="Hello"), "/text"),
            (notification(sms, number, template=template), "/values"),
            (notification(sms, number, template=foreign_template), "/template"),
            (notification(mail, address, template=template, values={"name": "Ann"}), "/template"),
            (notification(mail, address, subject=None), "/subject"),
            (notification(sms, number, queue=other_centre.queue()), "/queue"),
            (notification(sms, number, queue=centre.queue("Calls", mediaTypes=["voice"])), "/queue"),
            (notification(sms, number, doNotContactLists=[foreign_list]), "/doNotContactLists/0"),
            (notification(sms, number, callableTimes="none"), "/callableTimes"),
            (notification(sms, number, timeZone="CET"), "/timeZone"),
        ]:
            assert pointers(centre.integration.request("POST", "/notifications", request)) == [pointer], request

    assert centre.integration.get("/campaign-attempts")["items"] == []
    refused(other_centre.integration.request("GET", f"/notifications/{Notification(sms, number).id}"), 404)
