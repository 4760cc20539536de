"""Consents to purposes: their order, expiry, files, flows, divisions, retention and erasure."""

import csv
import io

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.consent_records import Purpose
from support.flow_runs import Caller, Chatter, publish_flow, step
from support.notifications import number_fixture, suppression_of
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock
sms = number_fixture()


@pytest.fixture
def purpose(centre):
    return Purpose(centre, validDays=2)


def test_a_consent_expires_after_its_purposes_validity(stack, outbound, sms, purpose):
    purpose.record(number := sms.new_customer())
    assert purpose.statuses(number) == ["valid"]
    stack.advance(hours=49)

    campaign = outbound.messaging(outbound.contact_list([number]), sms, "Sale", consentPurpose=purpose.id).start()

    campaign.wait_complete()
    assert (campaign.reasons(), purpose.statuses(number)) == ({number: "noConsent"}, ["expired"])
    purpose.record(number)
    campaign.start().wait_results(noConsent=1, delivered=1)


def test_only_the_number_with_a_consent_is_used(outbound, sms, purpose):
    home, mobile = sms.new_customer(), sms.new_customer()
    purpose.record(mobile)
    contacts = outbound.contact_list([{"phone": home, "mobile": mobile}], types={"mobile": "phone"})

    outbound.messaging(contacts, sms, "Sale", consentPurpose=purpose.id).start().wait_complete()

    assert [message.to for message in sms.sent()] == [mobile]


def test_an_email_address_matches_in_any_case(centre, purpose):
    purpose.record(centre.email("kim").upper(), "email")
    purpose.upload(
        f"Email,Date,Consent\n{centre.email('KIM')},2024-01-05,yes", purpose=purpose.id, channel="email", source="Shop"
    )

    assert [one["address"] for one in purpose.records(centre.email("kim"))] == [centre.email("kim")] * 2


def test_stop_revokes_a_consent_and_start_does_not_bring_it_back(centre, sms, purpose):
    purpose.record(number := sms.new_customer())

    sms.write(number, "STOP")
    until_equal(lambda: purpose.statuses(number), ["revoked"])
    purpose.record(number)
    assert purpose.statuses(number) == ["optedOut", "revoked"]
    sms.write(number, "STOPALL")
    sms.write(number, "START")

    until_equal(lambda: [one["state"] for one in centre.admin.get("/consents", q=number)["items"]], ["optedIn"])
    assert purpose.statuses(number) == ["revoked", "revoked"]


def test_stop_also_revokes_an_older_consent_that_is_imported_later(centre, sms, purpose):
    sms.write(number := sms.new_customer(), "STOP")
    until_equal(lambda: suppression_of(centre, number), "keyword")

    purpose.upload(f"Phone,Date,Consent\n{number},2024-01-05,yes", purpose=purpose.id, channel="sms", source="Shop")
    sms.write(number, "START")

    until_equal(lambda: suppression_of(centre, number), None)
    assert purpose.statuses(number) == ["revoked"]


def test_an_opt_out_to_a_campaigns_own_list_revokes_its_consent(outbound, sms, purpose):
    purpose.record(number := sms.new_customer())
    fields = {"ruleSet": outbound.rule_set(("afterAttempt", "true", "doNotContact")), "consentPurpose": purpose.id}

    campaign = outbound.messaging(
        outbound.contact_list([number]), sms, "Sale", optOutList=outbound.do_not_contact("Own"), **fields
    )

    campaign.start().wait_complete()
    assert purpose.statuses(number) == ["revoked"]


def test_an_old_file_does_not_undo_a_revocation_even_after_an_erasure(stack, centre, sms, purpose):
    number = sms.new_customer()
    file = f"Phone,Date,Expires,Name\n{number},2024-01-05,2099-01-01,Kim Roe\n"
    defaults = {"purpose": purpose.id, "channel": "sms", "source": "Shop"}
    assert purpose.upload(file, **defaults)["counts"]["created"] == 1
    purpose.record(number, action="revoked", givenBy="Kim Roe")

    assert purpose.upload(file, **defaults)["counts"]["unchanged"] == 1
    stack.admin.post("/contact-erasures", {"address": number})

    [left] = purpose.records(number)
    assert left["action"] == "revoked" and not {"address", "givenBy", "source"} & set(left)
    purpose.upload(file, **defaults)
    assert purpose.statuses(number) == ["revoked"]


def test_a_file_with_a_column_of_refusals_is_not_read_as_consents(centre, sms, purpose):
    file = f"Phone,Date,Unsubscribed\n{(number := sms.new_customer())},2024-01-15,yes"
    defaults = {"purpose": purpose.id, "channel": "sms", "source": "Shop"}

    response = centre.admin.request("POST", "/consent-records/imports", content=file, params=defaults)

    assert response.is_success and [one["action"] for one in purpose.records(number)] == ["revoked"]


def test_doubtful_rows_are_refused_and_an_export_can_be_imported(centre, sms, purpose):
    number = sms.new_customer()
    rows = [f"{number},sms,2024-01-05,{consent}" for consent in ("yes", "no", "", "maybe")]
    rows += [
        f"{number},fax,2024-01-05,yes",
        f"{number},sms,2099-01-05,yes",
        f"{number},sms,,yes",
        "12,sms,2024-01-05,yes",
    ]

    report = purpose.upload("\n".join(["Phone,Channel,Date,Opt-in", *rows]), purpose=purpose.id, source="=Shop")

    assert [row["line"] for row in report["refusedRows"]] == [4, 5, 6, 7, 8, 9]
    assert purpose.statuses(number) == ["revoked"]
    export = centre.admin.request("GET", "/consent-records/export", params={"q": number}).content
    exported = list(csv.DictReader(io.StringIO(export.decode("utf-8-sig"))))
    assert [row["Action"] for row in exported] == ["revoked", "granted"] and exported[0]["Source"] == "'=Shop"
    assert purpose.upload(export)["counts"]["refused"] == 0
    assert set(purpose.statuses(number)) == {"revoked"}


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("purpose", None),
        ("address", "kim@example.com"),
        ("time", "2099-01-01T00:00:00Z"),
        ("expiresAt", "2020-01-01T00:00:00Z"),
    ],
)
def test_one_bad_record_refuses_its_request(centre, sms, purpose, field, value):
    good = purpose.decision(number := sms.new_customer())

    response = centre.integration.request("POST", "/consent-records", {"records": [good, good | {field: value}]})

    assert (pointers(response), purpose.records(number)) == ([f"/records/1/{field}"], [])


def test_a_flow_checks_records_and_revokes(centre, sms, purpose):
    queue, number = centre.queue("Service"), sms.new_customer()
    common = {"purpose": purpose.id, "channel": "sms", "address": number, "failure": "agent"}
    steps = [
        step("before", "consent", action="check", missing="record", next="agent", **common),
        step("record", "consent", evidence="Said yes", verified=True, **common),
        step("after", "consent", action="check", **common),
        step("revoke", "consent", action="revoke", **common),
        step("wrong", "consent", verified=True, **common | {"address": "{{conversation.id}}"}),
        step("agent", "transfer", queue=queue),
    ]

    customer = Chatter(centre, publish_flow(centre, *steps), queue)

    customer.ended()
    assert [customer.exits()[each["id"]] for each in steps[:5]] == ["missing", "next", "next", "next", "failure"]
    assert [one.get("evidence") for one in purpose.records(number)] == [None, "Said yes"]


@pytest.mark.parametrize(
    ("basis", "is_own", "is_granted"),
    [("callerNumber", True, False), ("contactedAddress", True, True), ("signIn", True, True), ("signIn", False, False)],
)
def test_a_flow_grants_a_consent_only_for_a_proved_number_and_revokes_any(
    centre, sms, purpose, basis, is_own, is_granted
):
    queue, own = centre.queue("Service"), sms.new_customer()
    number = own if is_own else sms.new_customer()
    common = {"purpose": purpose.id, "channel": "sms", "address": number}
    flow = publish_flow(
        centre,
        step("record", "consent", evidence="Said yes", failure="revoke", **common),
        step("revoke", "consent", action="revoke", failure="agent", **common),
        step("agent", "transfer", queue=queue),
    )

    caller = Caller(centre, flow, queue, {"phone": own}, customerBasis=basis)

    caller.ended()
    assert [one["action"] for one in purpose.records(number)] == ["revoked"] + ["granted"] * is_granted


def test_records_stay_in_their_purposes_division(centre, other_centre, sms, purpose):
    purpose.record(number := sms.new_customer())
    own, stranger = centre.user("Sue", ["supervisor"]).api, other_centre.user("Cy", ["compliance"]).api

    for path in ("/consent-records", "/consent-records/export"):
        assert number in own.request("GET", path).text
        assert number not in stranger.request("GET", path, params={"q": number}).raise_for_status().text
    body = {"records": [purpose.decision(number)]}
    assert pointers(stranger.request("POST", "/consent-records", body)) == ["/records/0/purpose"]
    refused(own.request("POST", "/consent-records", body), 403)


def test_a_shared_record_shows_its_origin_only_to_users_with_all_divisions(centre, other_centre, people, sms):
    shared, number = Purpose(centre, "Shared", division=None), sms.new_customer()
    own, other = centre.chat(), other_centre.chat()
    decision = {"purpose": shared.id, "address": number, "action": "granted", "channels": ["sms"]}
    own.agent.api.post(f"{own.path}/consent-records", decision)

    sue = other_centre.user("Sue", ["supervisor"])
    listed = sue.api.get("/consent-records", q=number)["items"]
    viewed = other.agent.api.post(f"{other.path}/consent-records", decision)["records"]

    assert [(one["recordedBy"], one.get("conversation")) for one in listed + viewed] == [("user", None)] * 3
    assert [one["conversation"] for one in shared.records(number)] == [other.id, own.id]
    page = people.signed_in(sue, f"/outbound/consent-records?purpose={shared.id}")
    expect(page.get_by_text("· A user")).to_have_count(2)
    centre.admin.delete(f"/consent-purposes/{shared.id}")
