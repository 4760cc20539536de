"""SMS and email notifications, over SMPP and SMTP."""

import pytest

from support.accounts import ApiClient
from support.api import refused
from support.channels import ChannelAgent
from support.notifications import Notification, add_sending_domain, delivery_of, number_fixture
from support.providers.mail import Mail, text_of
from support.report_api import all_rows, wait_for_totals
from support.waiting import until_equal

OPT_OUT_WORDS = ["STOP", "unsubscribe", "End", "qUIT", "cancel", "StopAll"]
RESPONSES = {"optOutResponse": "Goodbye", "optInResponse": "Welcome back", "helpResponse": "Call 030 1234"}
sms = number_fixture(consentKeywords=RESPONSES)


@pytest.fixture
def supervisor(stack, centre):
    return stack.api("supervisor", divisions=[centre.division])


def interactions(api):
    rows = all_rows(api, "interactions", columns=["direction", "campaign", "campaignResult"])
    return {row["key"]["conversation"]: row["texts"] for row in rows}


def recipients(sms):
    return [message.to for message in sms.sent()]


def test_CE12_check_1_an_oauth_client_sends_an_agentless_message(centre, sms, supervisor):
    api, customer = ApiClient(centre, roles=["integration"]).api(), sms.new_customer()

    attempt = Notification(sms, customer, api, text="Your order has shipped").expect("delivered")

    assert [(message.to, message.text) for message in sms.sent()] == [(customer, "Your order has shipped")]
    listed = {"direction": "outbound", "campaign": "Agentless (API)", "campaignResult": "Delivered"}
    until_equal(lambda: interactions(supervisor), {attempt["conversation"]: listed})


def test_CE12_check_3_contacts_on_a_do_not_contact_list_are_skipped_with_the_reason(outbound, sms):
    numbers = [sms.new_customer() for _ in range(50)]
    blocked = numbers[3::10]
    lists = [outbound.do_not_contact("Complaints", *blocked)]
    campaign = outbound.messaging(outbound.contact_list(numbers), sms, "Sale", doNotContactLists=lists)

    status = campaign.start().wait_complete()

    assert sorted(recipients(sms)) == sorted(set(numbers) - set(blocked)) and len(sms.sent()) == 45
    skipped = [row for row in campaign.export() if row["campaign.state"] == "skipped"]
    reason = ("doNotContact", 'The contact is on the do-not-contact list "Complaints".')
    # The apostrophe keeps a spreadsheet from reading the number as a formula.
    assert [row["phone"] for row in skipped] == [f"'{number}" for number in blocked]
    assert {(row["campaign.reason"], row["campaign.detail"]) for row in skipped} == {reason}
    assert status["contacts"].items() >= {"total": 50, "processed": 50, "blocked": 5}.items()


@pytest.mark.main_path
def test_CE12_check_5_each_message_has_its_name_and_a_missing_one_fails_alone(outbound, sms):
    names = {sms.new_customer(): name for name in ("Ann", "", "Jörg")}
    contacts = outbound.contact_list([{"phone": number, "name": name} for number, name in names.items()])
    campaign = outbound.messaging(contacts, sms, "Hello {{name}}")

    campaign.start().wait_complete()

    assert [sms.texts(number) for number in names] == [["Hello Ann"], [], ["Hello Jörg"]]
    failed = campaign.export()[1]
    assert (failed["campaign.reason"], failed["campaign.detail"]) == ("missingValue", 'The value "name" is missing.')


def test_CE12_check_7_each_opt_out_word_is_confirmed_once_and_blocks_later_messages(outbound, sms, supervisor):
    words = {sms.new_customer(): word for word in OPT_OUT_WORDS}
    for number, word in [*words.items()] * 2:
        sms.write(number, word)
    sms.settle()

    for number in words:
        Notification(sms, number).expect("optedOut")
    outbound.messaging(outbound.contact_list(words), sms, "Sale").start().wait_complete()

    wait_for_totals(supervisor, "notifications", attempts=12, accepted=0, rejected=12)
    until_equal(lambda: sms.status()["unsent"], 0)
    assert [sms.texts(number) for number in words] == [["Goodbye"]] * 6


def test_CE12_check_8_each_opt_in_word_lets_messages_through_again(sms):
    for word in ("START", "yes", "Unstop"):
        sms.write(number := sms.new_customer(), "STOP")
        sms.settle()
        Notification(sms, number, text="Blocked").expect("optedOut")

        sms.write(number, word)

        until_equal(lambda number=number: sms.texts(number), ["Goodbye", "Welcome back"])
        Notification(sms, number, text="Sale").expect_accepted()
        assert sms.texts(number) == ["Goodbye", "Welcome back", "Sale"]


def test_CE12_check_9_help_and_info_get_the_help_text_and_no_agent(centre, sms):
    agent, number = ChannelAgent(centre, centre.queue()), sms.new_customer()
    attempt = Notification(sms, number, text="Sale").expect_accepted()

    sms.write(number, "HELP")
    sms.write(number, "info")

    until_equal(lambda: sms.texts(number), ["Sale", "Call 030 1234", "Call 030 1234"])
    assert centre.conversations(centre.queue(), 1) == [attempt["conversation"]]
    assert centre.conversation(attempt["conversation"])["state"] == "ended"
    assert (sms.status()["unrouted"], centre.offers(agent.user)) == (0, [])


def test_CE12_check_10_a_sentence_with_stop_is_a_reply(centre, sms):
    agent, number = ChannelAgent(centre, centre.queue()), sms.new_customer()
    attempt = Notification(sms, number, text="Your parcel comes today").expect_accepted()

    sms.write(number, "please stop the delivery")

    assert agent.accept() == attempt["conversation"]
    assert [item["text"] for item in agent.messages()] == ["Your parcel comes today", "please stop the delivery"]
    Notification(sms, number, text="It is stopped").expect_accepted()
    assert sms.texts(number) == ["Your parcel comes today", "It is stopped"]


def test_CE12_check_11_a_long_message_has_two_parts_and_is_one_attempt(outbound, sms, supervisor):
    number, text = sms.new_customer(), "a" * 161
    campaign = outbound.messaging(outbound.contact_list([number]), sms, text)

    campaign.start().wait_complete()

    assert sms.texts(number) == [text]
    assert [(part["place"][1:], len(part["text"])) for part in sms.parts()] == [([2, 1], 153), ([2, 2], 8)]
    assert [attempt["parts"] for attempt in campaign.attempts()] == [2]
    wait_for_totals(supervisor, "notifications", attempts=1, accepted=1)


def test_CE12_check_12_a_rejection_shows_on_the_interaction_and_in_the_report(centre, outbound, sms, supervisor):
    campaign = outbound.messaging(outbound.contact_list([sms.new_customer()]), sms, "Sale")

    with sms.failing(permanently=True):
        campaign.start().wait_complete()

    [attempt] = campaign.attempts()
    until_equal(lambda: delivery_of(centre, attempt).get("state"), "failed")
    assert "invalid recipient" in delivery_of(centre, attempt)["reason"]
    listed = {"direction": "outbound", "campaign": "Reminders", "campaignResult": "Rejected"}
    until_equal(lambda: interactions(supervisor), {attempt["conversation"]: listed})
    wait_for_totals(supervisor, "notifications", attempts=1, accepted=0, rejected=1)


def test_CE12_check_14_an_email_campaign_needs_a_sending_domain(centre, outbound):
    with Mail(centre) as mail:
        contacts = outbound.contact_list([{"email": mail.new_customer()}])
        campaign = outbound.messaging(contacts, mail.connect(centre.queue()), "Half price", subject="Sale")

        problem = refused(centre.admin.request("POST", f"{campaign.path}/start"), 409)

        assert f"There is no sending domain for {centre.division}.example. Add one" in problem["detail"]
        assert (campaign.status()["state"], campaign.attempts(), mail.outbox) == ("off", [], [])
        add_sending_domain(centre)
        campaign.start()
        assert text_of(mail.expect(1)[0]).startswith("Half price")
