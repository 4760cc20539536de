"""CE05 over real channels: mail by SMTP, and text messages by SMPP."""

import pytest

from support.providers.mail import Mail
from support.providers.smpp import Smsc
from support.waiting import until, until_equal


@pytest.fixture
def mailbox(centre):
    with Mail(centre) as provider:
        yield provider.connect(centre.queue(), {"acknowledgement": "We have your email."})


def known_customer(centre, address, **fields):
    customer = centre.customer("Cleo", emails=[address], **fields)
    until(lambda: centre.admin.get("/customers", email=address)["items"], "the address to be known")
    return customer


@pytest.mark.main_path
def test_CE05_check_1_a_mail_is_linked_to_its_known_sender(centre, mailbox):
    customer = known_customer(centre, address := mailbox.new_customer())

    mailbox.write(address.upper(), "Where is my parcel?")

    (conversation,) = centre.conversations(centre.queue(), 1)
    until_equal(lambda: centre.conversation(conversation).get("customerId"), customer)
    assert [item["id"] for item in centre.admin.get("/customers", email=address)["items"]] == [customer]


def test_CE05_check_2_a_text_from_an_unknown_number_creates_one_customer(centre):
    with Smsc(centre) as provider:
        number = provider.connect(centre.queue()).new_customer()
        assert centre.admin.get("/customers", phone=number)["items"] == []

        provider.write(number, "Hello")

        (conversation,) = centre.conversations(centre.queue(), 1)
        (customer,) = until(lambda: centre.admin.get("/customers", phone=number)["items"], "the customer")
        assert customer["phones"] == [number]
        until_equal(
            lambda: [item["id"] for item in centre.admin.get("/conversations", customer=customer["id"])["items"]],
            [conversation],
        )


def test_CE05_check_6_only_an_identified_customer_gets_the_personal_answer(centre, mailbox):
    known, unknown = mailbox.new_customer(), mailbox.new_customer()
    known_customer(centre, known, segment="gold")
    gold = [{"fact": "segment", "isOneOf": ["gold"]}]
    text = "Dear {{name|customer}}, you come first."
    centre.create("treatments", "Gold", queues=[centre.queue()], conditions=gold, acknowledgement=text)
    mailbox.connect(centre.queue(), {"acknowledgement": "We have your email."}, authenticationServer="mx.test")

    # The record's name is told only to a proved sender.
    mailbox.send(known, "Hello", Authentication_Results="mx.test; dmarc=pass")
    mailbox.write(unknown, "Hello")

    until_equal(lambda: mailbox.texts(known), ["Dear Cleo, you come first."])
    until_equal(lambda: mailbox.texts(unknown), ["We have your email."])
