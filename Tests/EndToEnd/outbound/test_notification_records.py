"""What remains of notifications: their figures, and nothing after the erasure of an address."""

import pytest

from support.api import refused
from support.exports import download, start
from support.notifications import Notification, mailbox_fixture, number_fixture
from support.report_api import all_rows, columns_of, figures, report, wait_for_roll_ups, wait_for_totals

pytestmark = pytest.mark.slow
mail, sms = mailbox_fixture(), number_fixture()


def test_the_report_groups_by_tag_channel_and_campaign_and_stays_in_its_division(
    stack, centre, other_centre, outbound, sms, mail
):
    numbers = [sms.new_customer() for _ in range(3)]
    lists = [outbound.do_not_contact("Complaints", numbers[0])]
    campaign = outbound.messaging(outbound.contact_list(numbers), sms, "Sale", doNotContactLists=lists).start()
    Notification(sms, numbers[0], tag="code")
    Notification(mail, mail.new_customer(), tag="invoice")
    api = stack.api("reporting", divisions=[centre.division])

    wait_for_totals(api, "notifications", attempts=4, accepted=4, delivered=3, skipped=1, rejected=0, unknown=0)
    wait_for_roll_ups(stack)

    for dimension, expected in {
        "tag": {"": 2, "code": 1, "invoice": 1},
        "channel": {"sms": 3, "email": 1},
        "campaign": {campaign.id: 2, "": 2},
    }.items():
        assert figures(api, "notifications", "attempts", groupBy=[dimension]) == expected
    assert all(column["description"] for column in columns_of(api, "notifications").values())
    supervisor = centre.user("Sue", ["supervisor"]).api
    assert b"Reminders" in download(supervisor, start(supervisor, view="notifications"))
    assert all_rows(api, "campaignCalls") == []
    assert not report(stack.api("reporting", divisions=[other_centre.division]), "notifications")["hasData"]


def test_an_erased_address_leaves_all_lists_and_stays_blocked(centre, outbound, sms):
    erased, kept = sms.new_customer(), sms.new_customer()
    first, second = (outbound.contact_list([erased, kept], name) for name in ("First", "Second"))
    campaign = outbound.messaging(first, sms, "Sale").start()
    campaign.wait_results(delivered=2)
    blocked = outbound.do_not_contact("Complaints", erased)

    refused(centre.integration.request("POST", "/contact-erasures", {"address": erased}), 403)
    assert centre.admin.post("/contact-erasures", {"address": erased}) == {"contacts": 2}

    for path in (
        f"/contact-lists/{second}/export",
        f"{campaign.path}/export",
        f"/do-not-contact-lists/{blocked}/entries",
    ):
        assert erased not in centre.admin.request("GET", path).raise_for_status().text, path
    assert {attempt.get("address") for attempt in campaign.attempts()} == {None, kept}
    Notification(sms, erased, doNotContactLists=[blocked]).expect("doNotContact")
