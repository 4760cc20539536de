"""Rows that other systems' exports mark as unsubscribed, blocked or inactive, and labels as people write them."""

import pytest

from support.consent_records import Purpose
from support.fixtures import own_stack
from support.sheets import assert_refused, imported, outcomes, warning_lines

stack = own_stack()


def stored(report, field):
    return [row["values"].get(field) for row in report["preview"]]


@pytest.mark.parametrize("mapping", [{}, {"time": "CONFIRM_TIME"}, {"time": "UNSUB_TIME"}, {"action": "UNSUB_TIME"}])
def test_a_newsletters_former_readers_are_revoked_at_their_own_time(centre, mapping):
    purpose, kim = Purpose(centre), centre.email("kim")
    file = "Email Address,First Name,OPTIN_TIME,CONFIRM_TIME,UNSUB_TIME,UNSUB_CAMPAIGN_TITLE,UNSUB_REASON\n"
    file += f"{kim},Kim,2026-03-05 14:22:01,2026-03-05 14:25:13,2026-11-20 12:00:00,Autumn sale,"
    query = {"purpose": purpose.id, "channel": "email", "source": "Newsletter", "mapping": mapping}

    imported(centre.admin, "/consent-records/imports", file, **query)

    assert [(one["action"], one["time"][:10]) for one in purpose.records(kim)] == [("revoked", "2026-11-20")]


@pytest.mark.parametrize(
    ("heading", "yes", "no"),
    [
        ("Accepts Email Marketing", "yes", "no"),
        ("Email Marketing Consent", "SUBSCRIBED", "NEVER_SUBSCRIBED"),
        ("HasOptedOutOfEmail", "0", "1"),
        ("EMAIL_BLACKLISTED", "No", "Yes"),
        ("Do not allow Bulk Emails", "Allow", "Do Not Allow"),
        ("CLEAN_TIME", "", "2026-05-06 07:08:09"),
        ("Subscription status", "active", "Unsubscribed"),
        ("Abgemeldet am", "", "20.11.2026"),
        ("Disiscritto", "No", "Sì"),
        ("Situação", "Inscrito", "Descadastrado"),
        ("Nieuwsbrief", "Ja", "Nee"),
        ("配信停止", "いいえ", "はい"),
        ("إلغاء الاشتراك", "لا", "نعم"),
    ],
)
def test_a_refusal_becomes_neither_a_consent_nor_a_callable_contact(centre, outbound, heading, yes, no):
    ann, kim = centre.email("ann"), centre.email("kim")
    file = f"Email,Date,Accepts SMS Marketing,{heading}\n{ann},2026-01-15,no,{yes}\n{kim},2026-01-15,yes,{no}"
    query = {"purpose": Purpose(centre).id, "channel": "email", "source": "Shop"}
    contacts = outbound.contact_list([{"email": kim}])

    consents = imported(centre.admin, "/consent-records/imports", file, **query)
    imported(centre.admin, f"/contact-lists/{contacts}/imports", file)

    assert stored(consents, "action") == ["granted", "revoked"]
    items = centre.admin.get(f"/contact-lists/{contacts}/contacts")["items"]
    assert {one["values"]["email"]: one["callable"] for one in items} == {ann: True, kim: False}


def test_columns_that_only_resemble_marks_stop_no_contact(centre, outbound):
    cells = {"Unsubscribe link": "https://shop.example/u", "Blocked": "250.00", "Marital status": "inactive"}
    cells |= {"DNC checked": "2026-01-15", "Do not fax": "yes", "Status": "0", "Deleted at": "0000-00-00 00:00:00"}
    contacts = outbound.contact_list(types={"email": "email"})
    file = f"Email,{','.join(cells)}\n{centre.email('ann')},{','.join(cells.values())}"

    imported(centre.admin, f"/contact-lists/{contacts}/imports", file)

    assert [one["callable"] for one in centre.admin.get(f"/contact-lists/{contacts}/contacts")["items"]] == [True]


def test_a_contact_loses_only_the_refused_channel_and_its_earlier_row_is_stopped(centre, outbound):
    ann, kim = centre.email("ann"), centre.email("kim")
    contacts = outbound.contact_list([{"email": kim, "status": "new"}], types={"phone": "phone"})
    file = f"email,phone,status,Do not call\n{ann},+493023125101,new,yes\n{kim},,Blocked,no"

    report = imported(centre.admin, f"/contact-lists/{contacts}/imports", file)

    items = centre.admin.get(f"/contact-lists/{contacts}/contacts")["items"]
    assert [(one["values"], one["callable"]) for one in items] == [
        ({"email": kim, "status": "new"}, False),
        ({"email": ann, "status": "new"}, True),
        ({"email": kim, "status": "Blocked"}, False),
    ]
    assert warning_lines(report).items() >= {"addressWithdrawn": [2], "withdrawn": [3]}.items()


@pytest.mark.parametrize(
    ("heading", "active", "inactive"),
    [
        ("accountEnabled", "True", "False"),
        ("Block credential", "False", "True"),
        ("suspended", "false", "true"),
        ("userAccountControl", "66048", "66050"),
        ("Attivo", "Sì", "No"),
        ("Status [READ ONLY]", "Active", "Archived"),
        ("Termination date", "2099-01-31", "2026-01-31"),
    ],
)
def test_people_whom_a_directory_has_shut_out_are_disabled(centre, heading, active, inactive):
    ida, jon = centre.id("ida"), centre.id("jon")
    file = f"ID,Name,Email opt-out,{heading}\n{ida},Ida Moe,yes,{active}\n{jon},Jon Lie,no,{inactive}"

    imported(centre.admin, "/people-imports", file)

    assert [centre.admin.get(f"/users/{user}")["disabled"] for user in (ida, jon)] == [False, True]


def test_a_person_is_found_by_the_name_as_a_directory_writes_it(centre):
    ida = centre.id("ida")
    imported(centre.admin, "/people-imports", f"ID,Name\n{ida},Ida Hovland")

    assert [user["id"] for user in centre.admin.get("/users", q="Hovland, Ida")["items"]] == [ida]


def test_a_suspended_customer_is_left_out_and_an_unsubscribed_one_is_not(centre):
    file = f"Email,suspended,Unsubscribed\n{centre.email('ann')},false,yes\n{centre.email('kim')},true,no"

    report = imported(centre.admin, "/customer-imports", file)

    assert_refused(report, {3: "marks the row as inactive"})
    assert (stored(report, "email"), warning_lines(report)["optOutIgnored"]) == ([centre.email("ann")], [2])


def test_segments_and_attributes_get_the_spelling_of_treatments(centre):
    conditions = [
        {"fact": "segment", "isOneOf": ["gold"]},
        {"fact": "attribute", "name": "plan", "isOneOf": ["pro-plus"]},
    ]
    centre.create("treatments", "Gold", queues=[centre.queue()], conditions=conditions)
    segments = ["gold", "Gold", "Key account", "Händler", "HAENDLER"]
    rows = [f"{centre.email(f'c{index}')},{segment},Pro Plus,Deutsch" for index, segment in enumerate(segments)]
    file = "\n".join(["Email,Segment,attributes.Plan,attributes.Language", *rows]).encode()

    report = imported(centre.admin, "/customer-imports", file)

    assert stored(report, "segment") == ["gold", "gold", "key-account", "handler", "handler"]
    assert set(stored(report, "attributes")) == {"language: de; plan: pro-plus"}
    assert (outcomes(report), warning_lines(report)["segmentSpelling"]) == ({"created": 5}, [3, 4, 5, 6])


def test_owners_zones_and_queues_are_found_however_they_are_written(centre, outbound):
    queue = centre.queue("Rückgabe Süd")
    ann = centre.agent("Zoë Ångström", queue)
    contacts = outbound.contact_list(types={"phone": "phone", "owner": "owner", "zone": "timeZone"})
    file = "phone,owner,zone\n+493023125101,zoe angstrom,america/new york"

    contact = imported(centre.admin, f"/contact-lists/{contacts}/imports", file)
    person = imported(centre.admin, "/people-imports", f"ID,Name,Queues\n{centre.id('bo')},Bo Lund,rueckgabe-sued")

    assert (stored(contact, "owner"), stored(contact, "zone")) == ([ann.id], ["America/New_York"])
    assert stored(person, "queues") == [queue]


def test_a_deleted_example_is_left_out_and_a_deleted_article_is_withdrawn(centre, knowledge):
    bot, base = knowledge.bot(intents=[]), knowledge.base(articles={})
    examples = "Text,Intent,Enabled\nAre you open,hours,yes\nUntil when,hours,no"
    articles = "Title,Text,Category,Deleted\nReturns,Free.,Shipping,no\nFax orders,Gone.,SHIPPING,yes"

    report = imported(centre.admin, f"/knowledge-bases/{base}/imports", articles, name="help.csv", state="published")

    assert (stored(report, "state"), stored(report, "category")) == (["published", "withdrawn"], ["Shipping"] * 2)
    assert_refused(imported(centre.admin, f"/bots/{bot}/example-imports", examples), {3: "marks the row as inactive"})
