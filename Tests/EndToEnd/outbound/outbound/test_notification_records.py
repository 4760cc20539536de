"""What remains of notifications: their figures, and nothing after the erasure of an address."""

from support.api import refused
from support.exports import download, start
from support.notifications import Notification, mailbox_fixture, number_fixture
from support.report_api import all_rows, columns_of, figures, report, wait_for_roll_ups, wait_for_totals
from support.waiting import until, until_equal

mail, sms = mailbox_fixture(), number_fixture()


def test_the_report_groups_by_tag_channel_and_campaign_and_stays_in_its_division(
    stack, centre, other_centre, outbound, sms, mail
):
    numbers = [sms.new_customer() for _ in range(3)]
    lists = [outbound.do_not_contact("Complaints", numbers[0])]
    campaign = outbound.messaging(outbound.contact_list(numbers), sms, "Sale", doNotContactLists=lists).start()
    Notification(sms, numbers[0], tag="code", ignoredDoNotContactLists=lists)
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


def test_interactions_are_filtered_by_campaign_and_origin(stack, centre, outbound, sms):
    api, sent = stack.api("reporting", divisions=[centre.division]), {}
    for name in ("Sale", "Renewal"):
        campaign = outbound.messaging(outbound.contact_list([sms.new_customer()], name), sms, name, name=name).start()
        campaign.wait_results(delivered=1)
        sent[name] = campaign.attempts()[0]["conversation"]
    sent["Agentless (API)"] = Notification(sms, sms.new_customer()).expect("delivered")["conversation"]
    chat = centre.abandoned()

    def listed(**filters):
        rows = all_rows(api, "interactions", columns=["campaign"], filters=filters)
        return {row["texts"].get("campaign"): row["key"]["conversation"] for row in rows}

    until_equal(listed, sent | {None: chat})
    assert set(listed(campaign=[centre.id("Sale")])) == {"Sale"}
    assert set(listed(origin=["campaign"])) == {"Sale", "Renewal"}
    assert set(listed(origin=["agentless"])) == {"Agentless (API)"}
    assert listed(origin=["agentless"], campaign=[centre.id("Sale")]) == {}
    rows = all_rows(api, "notifications", groupBy=["campaign"])
    assert {row["texts"]["campaign"] for row in rows} == set(sent)


def test_erasing_a_customer_removes_the_contacts_that_have_an_address_of_their_profile(centre, outbound, sms):
    phone, email, kept = sms.new_customer(), centre.email("maya"), sms.new_customer()
    contacts = outbound.contact_list([{"phone": phone}, {"email": email}, {"phone": kept}])
    customer = centre.customer(centre.id("Maya"), phones=[phone], emails=[email])
    until(lambda: centre.admin.get("/customer-search", q=email)["items"], "the customer to be indexed")

    centre.admin.delete(f"/customers/{customer}")

    path = f"/contact-lists/{contacts}/contacts"
    until_equal(lambda: [each["values"].get("phone") for each in centre.admin.get(path)["items"]], [kept])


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
