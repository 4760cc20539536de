"""What a message campaign does without being told: lists, daytime, one message for each person, and amounts."""

import pytest

from support.api import pointers
from support.dialer import zone_at
from support.notifications import Notification, mailbox_fixture, number_fixture
from support.outbound import CALLER_ID
from support.waiting import until

sms = number_fixture()
mail = mailbox_fixture()


def recipients(sms):
    return sorted(message.to for message in sms.sent())


def settled_reasons(campaign):
    until(lambda: all(campaign.reasons().values()), "a decision about each contact")
    return campaign.reasons()


def test_shared_lists_and_those_of_its_division_stop_a_campaign_unless_it_ignores_them(outbound, other_centre, sms):
    numbers = shared, registered, foreign, ignored = [sms.new_customer() for _ in range(4)]
    common = outbound.do_not_contact("Shared", shared, division=None)
    outbound.do_not_contact("Registry", registered, campaignsOnly=True)
    outbound.do_not_contact("Foreign", foreign, division=other_centre.division)
    contacts = outbound.contact_list(numbers)
    exception = outbound.do_not_contact("Catalogue", ignored)

    outbound.messaging(contacts, sms, "Sale").start().wait_complete()
    assert recipients(sms) == [foreign]

    outbound.messaging(contacts, sms, "Due", name="Due", ignoredDoNotContactLists=[exception]).start().wait_complete()
    assert recipients(sms) == sorted([foreign, foreign, ignored])
    outbound.admin.delete(f"/do-not-contact-lists/{common}")


def test_a_single_message_obeys_the_lists_that_agents_obey(outbound, sms):
    listed, registered = sms.new_customer(), sms.new_customer()
    internal = outbound.do_not_contact("Internal", listed)
    registry = outbound.do_not_contact("Registry", registered, campaignsOnly=True)

    assert Notification(sms, listed).expect("doNotContact", "sent", "delivered")["result"] == "doNotContact"
    Notification(sms, listed, text="Your code", ignoredDoNotContactLists=[internal]).expect_accepted()
    Notification(sms, registered, text="Sale", doNotContactLists=[registry]).expect("doNotContact")
    Notification(sms, registered, text="Shipped").expect_accepted()

    assert (sms.texts(listed), sms.texts(registered)) == (["Your code"], ["Shipped"])


def test_a_text_waits_for_daytime_in_the_contacts_zone_unless_any_hour_is_chosen(outbound, sms):
    night, evening, day = (sms.new_customer() for _ in range(3))
    rows = [{"phone": number, "zone": zone_at(hour)} for number, hour in {night: 2, evening: 20, day: 12}.items()]
    contacts = outbound.contact_list(rows, types={"zone": "timeZone"})

    campaign = outbound.messaging(contacts, sms, "Sale", anyHour=None).start()

    reasons = settled_reasons(campaign)
    assert (reasons[night], reasons[evening], recipients(sms)) == ("outsideHours", "outsideHours", [day])
    outbound.messaging(contacts, sms, "Sale", anyHour=True)
    campaign.wait_complete()
    assert recipients(sms) == sorted([night, evening, day])


def test_an_email_is_sent_at_night(outbound, mail):
    contacts = outbound.contact_list([{"email": mail.new_customer()}], timeZone=zone_at(2))

    outbound.messaging(contacts, mail, "Sale", subject="News", anyHour=None).start().wait_complete()

    mail.expect(1)


def test_a_person_in_several_rows_gets_one_text_and_the_import_names_the_numbers(outbound, sms):
    lea, bo, eva = (sms.new_customer() for _ in range(3))
    contacts = outbound.contact_list(types={"name": "text", "phone": "phone", "source": "text"}, country="DE")
    files = {
        f"name,phone,source\nLea Ott,0{lea[3:]},fair\nBo Lund,0{bo[3:]},fair\nBo Lund,0{bo[3:]},shop": bo,
        f"name,phone,source\nLea Ott,{lea},web\nEva Kim,0{eva[3:]},web": lea,
    }
    warnings = [
        [each["message"] for each in outbound.upload(contacts, file, dryRun=dry).json()["report"]["warnings"]]
        for file in files
        for dry in (True, False)
    ]

    campaign = outbound.messaging(contacts, sms, "Sale").start()

    reasons = campaign.wait_complete()["contacts"]["reasons"]
    assert (recipients(sms), reasons.get("duplicate")) == (sorted([lea, bo, eva]), 2)
    assert warnings == [
        [f"Several contacts have {one}. A campaign tries each person once."] for one in (bo, bo, lea, lea)
    ]
    campaign.recycle("all")
    campaign.start().wait_complete()
    assert recipients(sms) == sorted(2 * [lea, bo, eva])


@pytest.mark.parametrize(("fields", "count"), [({}, 1), ({"allowsDuplicates": True}, 2)])
def test_a_person_with_two_numbers_is_found_by_the_person_column(outbound, sms, fields, count):
    rows = [{"phone": sms.new_customer(), "customer": customer} for customer in ("K-1", "k-1")]

    outbound.messaging(
        outbound.contact_list(rows, personColumn="customer"), sms, "Sale", **fields
    ).start().wait_complete()

    assert len(sms.sent()) == count


def test_amounts_are_written_as_the_recipient_reads_them(outbound, sms):
    german, french, british = sms.new_customer(), sms.new_customer(), f"+447400{sms.new_customer()[-6:]}"
    contacts = outbound.contact_list(types={"phone": "phone", "betrag": "number", "year": "number", "language": "text"})
    rows = [
        f"{number};1.250,00;2027;{language}"
        for number, language in {german: "", french: "Français", british: ""}.items()
    ]
    outbound.upload(contacts, "\n".join(["phone;betrag;year;language", *rows]).encode()).raise_for_status()

    text = "{{betrag}} EUR {{year}} {{double(betrag) > 1000.0 ? 'high' : 'low'}}"
    outbound.messaging(contacts, sms, text).start().wait_complete()

    assert [sms.texts(number) for number in (german, french, british)] == [
        [f"{amount} EUR 2027 high"] for amount in ("1.250,00", "1 250,00", "1,250.00")
    ]


def test_settings_that_contradict_a_protection_are_refused(centre, outbound):
    blocked = outbound.do_not_contact("Own")
    dialing = {"mode": "progressive", "callerId": CALLER_ID}
    campaign = {"name": "Calls", "division": centre.division, "queue": centre.queue(), "dialing": dialing}
    campaign["list"] = outbound.contact_list(types={"phone": "phone"})

    for fields, pointer in [
        ({"dialing": dialing | {"detectsMachines": True}}, "/dialing/machineErrorPercent"),
        ({"anyHour": True, "callableTimes": outbound.callable_times()}, "/anyHour"),
        ({"optOutList": blocked, "ignoredDoNotContactLists": [blocked]}, "/ignoredDoNotContactLists/0"),
    ]:
        assert pointers(centre.admin.request("PUT", f"/campaigns/{centre.id('Calls')}", campaign | fields)) == [pointer]
