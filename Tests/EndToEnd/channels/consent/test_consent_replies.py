"""What replies and taps mean for consent, and the decisions on doubtful ones."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.flow_runs import publish_flow, step
from support.notifications import Notification, mailbox_fixture, number_fixture, suppression_of
from support.providers.whatsapp import WhatsApp
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
INPUTS = Path(__file__).parent / "inputs"
sms = number_fixture(consentKeywords={"optOutResponse": "Goodbye"})
mail = mailbox_fixture()


@pytest.fixture
def sue(centre):
    return centre.user("Sue Park", ["supervisor"])


def reviews(user, count):
    """Waits until this many possible opt-outs have reached their conversations."""
    until_equal(lambda: ["conversation" in each for each in user.api.get("/consent-reviews")["items"]], [True] * count)
    return user.api.get("/consent-reviews")["items"]


def test_plain_refusals_get_no_second_campaign(outbound, sms):
    case = json.loads((INPUTS / "replies-to-a-campaign.json").read_text())
    ordinary = [*case["noOptOut"], "Please stop the delivery", "don't stop"]
    numbers = {text: sms.new_customer() for text in case["optOut"] + ordinary}
    contacts = outbound.contact_list(numbers.values())
    outbound.messaging(contacts, sms, "First", name="First").start().wait_complete()
    for text, number in numbers.items():
        sms.write(number, text)
    sms.settle()

    outbound.messaging(contacts, sms, "Second", name="Second").start().wait_complete()

    expected = {text: ["First", "Second" if text in ordinary else "Goodbye"] for text in numbers}
    until_equal(lambda: {text: sms.texts(number) for text, number in numbers.items()}, expected)


def test_a_doubtful_reply_holds_campaigns_until_the_decision(stack, centre, other_centre, outbound, sms, mail, sue):
    leaves, stays = sms.new_customer(), sms.new_customer()
    contacts = outbound.contact_list([{"phone": number, "email": mail.new_customer()} for number in (leaves, stays)])
    outbound.messaging(contacts, sms, "First", name="First").start().wait_complete()
    sms.write(leaves, "Not interested")
    sms.write(stays, "Too many texts")
    ids = {each["address"]: each["id"] for each in reviews(sue, 2)}

    second = outbound.messaging(contacts, sms, "Second", name="Second").start()
    letter = outbound.messaging(contacts, mail, "Sale", name="Letter", subject="Sale").start()
    until_equal(lambda: [each.get("reason") for each in second.contacts() + letter.contacts()], ["possibleOptOut"] * 4)
    Notification(sms, stays, text="Your code").expect_accepted()
    stack.advance(minutes=61)
    until(lambda: "Possible opt-outs" in str(sue.api.get("/alerts")), "the alert")

    opt_out, stranger = {"review": ids[leaves], "decision": "optOut"}, other_centre.user("Oz", ["supervisor"])
    assert reviews(stranger, 0) == []
    refused(stranger.api.request("POST", "/consent-decisions", opt_out), 404)
    sue.api.post("/consent-decisions", opt_out)
    refused(sue.api.request("POST", "/consent-decisions", opt_out | {"decision": "noOptOut"}), 404)
    sue.api.post("/consent-decisions", {"review": ids[stays], "decision": "noOptOut"})
    stack.advance(seconds=21)

    second.wait_complete()
    assert (sms.texts(leaves), sms.texts(stays)) == (["First"], ["First", "Your code", "Second"])
    audit = centre.admin.get("/configuration-changes", kind="consent-reviews", user=sue.id)["items"]
    assert [each["after"]["decision"] for each in audit] == ["noOptOut", "optOut"]
    assert leaves not in str(audit)


def test_a_doubtful_reply_counts_after_an_agent_has_answered(centre, sms, sue):
    agent = ChannelAgent(centre, centre.queue())
    Notification(sms, number := sms.new_customer()).expect_accepted()
    sms.write(number, "Who is this?")
    agent.accept()
    agent.expect_delivery(agent.reply("This is Fernway."), "sent", "delivered")
    sms.write(number, "I typed the wrong number of chairs")
    sms.write(number, "Not interested")
    assert [each["text"] for each in reviews(sue, 1)] == ["Not interested"]


def test_a_delayed_start_does_not_reverse_a_later_stop(centre):
    with WhatsApp(centre) as whatsapp:
        whatsapp.connect(centre.queue()).write(maria := whatsapp.new_customer(), "STOP")
        whatsapp.notify(whatsapp.message(maria, "text", {"body": "START"}, age=600))
        assert suppression_of(centre, maria) == "keyword"
        whatsapp.write(maria, "START")
        assert [each["state"] for each in centre.admin.get("/consents", q=maria)["items"]] == ["optedIn"]


def test_a_refusal_of_all_contact_also_stops_campaign_calls(centre, sms, sue):
    sms.write(number := sms.new_customer(), "How do I unsubscribe?")
    reviews(sue, 1)
    sms.write(number, "Do not contact me again")
    reviews(sue, 0)
    entries = centre.admin.get("/consents", q=number)["items"]
    assert {each["channel"]: each["state"] for each in entries} == {"sms": "optedOut", "voice": "optedOut"}


def test_a_possible_opt_out_is_erased_with_its_customer(centre, sms, sue):
    sms.write(sms.new_customer(), "Too many texts about card 4111 1111 1111 1111")
    [review] = reviews(sue, 1)
    assert review["text"] == "Too many texts about card …"
    centre.admin.post(f"/conversations/{review['conversation']}/end")
    customer = centre.conversation(review["conversation"])["customerId"]
    exported = centre.admin.get(f"/customers/{customer}/export")["applications"]
    assert [each["text"] for each in exported["consentReviews"]] == [review["text"]]
    centre.admin.delete(f"/customers/{customer}")
    reviews(sue, 0)


def test_a_reply_by_mail_counts_without_its_quote_and_an_absence_note_does_not(centre, mail, sue):
    def answer(text, sender=None, **headers):
        Notification(mail, address := mail.new_customer()).expect_accepted()
        quote = "\n\nOn Monday, News <news@shop.example> wrote:\n> Remove me from this list"
        mail.send(sender or address, text + quote, "Re: News", answering=mail.outbox[-1], **headers)
        return address

    absent = answer("Do not email me. I am away.", Auto_Submitted="auto-replied")
    asking = answer("Is it in stock?")
    refusing = answer("Please take me off your list.\n\nRegards\nKim")
    forwarding = answer("Unsubscribe", alias := mail.new_customer())

    assert [each["address"] for each in reviews(sue, 1)] == [forwarding]
    addresses = [absent, asking, refusing, alias]
    until_equal(lambda: [suppression_of(centre, each) for each in addresses], [None, None, "reply", "keyword"])


def test_a_keyword_that_is_added_to_the_subject_of_a_reply_is_doubtful(mail, sue):
    subjects = {mail.new_customer(): each for each in ["Re: News", "Re: Unsubscribe", "Re: News - STOP"]}
    for address, subject in subjects.items():
        Notification(mail, address).expect_accepted()
        mail.send(address, "On Monday, News <news@shop.example> wrote:\n> Hello", subject, answering=mail.outbox[-1])

    assert {subjects[each["address"]] for each in reviews(sue, 2)} == {"Re: Unsubscribe", "Re: News - STOP"}


def test_a_tap_on_cancel_reaches_the_agent_with_its_payload(centre):
    [tap] = json.loads((INPUTS / "whatsapp-template-button.json").read_text())["messages"]
    agent = ChannelAgent(centre, centre.queue())
    with WhatsApp(centre) as whatsapp:
        whatsapp.connect(centre.queue())
        whatsapp.notify(whatsapp.message(maria := whatsapp.new_customer(), "button", tap["button"]))
        agent.accept()

        assert centre.transcript(agent.conversation) == [("customer", "Cancel")]
        assert agent.user.api.get(f"{agent.path}/channel")["received"][0]["details"]["payload"] == "cancel-visit-17"
        assert agent.messages()[0]["payload"] == "cancel-visit-17"
        agent.expect_delivery(agent.reply("The visit is cancelled."), "sent")
        agent.end()
        assert suppression_of(centre, maria) is None

        whatsapp.write(maria, "Quit")
        assert suppression_of(centre, maria) == "keyword"


def test_a_keyword_answers_the_question_of_a_flow(centre):
    question = step("wish", "ask", text="What now?", saveAs="wish", invalid="end")
    flow = publish_flow(centre, question, step("echo", "say", text="You chose {{wish}}"), step("end", "end"))
    with WhatsApp(centre) as whatsapp:
        whatsapp.connect(centre.queue(), {"flow": flow}).write(maria := whatsapp.new_customer(), "Hello")
        until_equal(lambda: whatsapp.texts(maria), ["What now?"])
        whatsapp.write(maria, "cancel")
        until_equal(lambda: whatsapp.texts(maria), ["What now?", "You chose cancel"])


def test_an_agent_decides_on_the_desktop_and_a_supervisor_in_the_list(centre, people, sue):
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", centre.queue()))).go_on_queue()
    with WhatsApp(centre) as whatsapp:
        whatsapp.connect(centre.queue()).write(maria := whatsapp.new_customer(), "Too many messages")
        desktop.accept_offer()
        expect(desktop.conversation).to_contain_text("“Too many messages” may be an opt-out")
        desktop.conversation.get_by_role("button", name="Not an opt-out").click()
        expect(desktop.conversation).not_to_contain_text("may be an opt-out")

        whatsapp.notify(whatsapp.message(maria, "button", {"text": "Unsubscribe", "payload": "box-17"}))
        expect(desktop.log).to_contain_text("Button: box-17")
        assert_accessible(desktop.page)
        page = people.signed_in(sue, "/admin/consent-reviews")
        expect(page.get_by_role("row", name=maria)).to_contain_text("Unsubscribe")
        assert_accessible(page)
        page.get_by_role("button", name="Opt out of WhatsApp").click()

        expect(page.get_by_text("Nothing to decide")).to_be_visible()
        expect(desktop.conversation).to_contain_text("has opted out")
