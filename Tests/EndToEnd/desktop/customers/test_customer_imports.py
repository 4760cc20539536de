"""Customers from a table. Each test's supervisor sees only its own division's."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest

from support.api import refused
from support.fixtures import own_stack
from support.sheets import assert_refused, imported, outcomes, warning_lines, workbook

stack = own_stack()
PHONE = "+493023125101"


@pytest.fixture
def api(centre):
    return centre.user("Sue Park", ["supervisor"]).api


@pytest.fixture
def load(api):
    return partial(imported, api, "/customer-imports", country="DE")


def found(api, **identifier):
    return api.get("/customers", **identifier)["items"]


def existing(api, **fields):
    return api.post("/customers", fields)["id"]


def test_a_repeated_import_doubles_nothing_and_a_later_one_only_adds(centre, api, load):
    file = "Customer no,First name,Name,Email,Owner email,Phone,Mobile,Plan\n"
    file += "007,Anna,Berg,Anna@Example.com; ab@example.com,rep@example.com,030 23125101,n/a,Gold\n" * 2
    mapping = {"attributes": ["Plan"]}

    plan = load(file, dryRun=True)
    assert (plan["ignoredColumns"], found(api, phone=PHONE)) == (["Owner email", "Plan"], [])
    assert outcomes(load(file, mapping=mapping)) == outcomes(plan) == {"created": 1, "skipped": 1}
    assert outcomes(load(file, mapping=mapping)) == {"unchanged": 1, "skipped": 1}
    report = load("email,phone,segment,attributes.town\nab@example.com,+44 7700 900101,vip,Ulm")

    assert (outcomes(report), warning_lines(report)["matchedByAddress"]) == ({"updated": 1}, [2])
    [anna] = found(api, externalId="007")
    assert (anna["name"], anna["segment"], anna["divisions"]) == ("Anna Berg", "vip", [centre.division])
    assert {*anna["emails"], *anna["phones"]} == {"anna@example.com", "ab@example.com", PHONE, "+447700900101"}
    assert anna["attributes"] == {"Plan": "Gold", "town": "Ulm"}


def test_an_import_that_is_started_twice_creates_each_customer_once(load):
    file = "email\n" + "".join(f"c{number}@example.com\n" for number in range(200))

    with ThreadPoolExecutor() as pool:
        counts = [report["counts"] for report in pool.map(load, [file, file])]

    assert sum(each["created"] for each in counts) == 200
    assert outcomes(load(file)) == {"unchanged": 200}


def test_a_household_stays_two_customers(api, load):
    caller = existing(api, phones=[PHONE])
    file = f"name,email,phone\nAnna Berg,a@example.com,{PHONE}\nBen Berg,b@example.com,{PHONE}\nCy Berg,,{PHONE}"

    report = load(file)

    assert_refused(report, {4: "Line 2"})
    assert 3 in warning_lines(report)["sharedAddress"]
    assert outcomes(load(file)) == {"unchanged": 2, "refused": 1}
    assert sorted((each["name"], each["emails"], each["id"] == caller) for each in found(api, phone=PHONE)) == [
        ("Anna Berg", ["a@example.com"], True),
        ("Ben Berg", ["b@example.com"], False),
    ]


def test_a_row_that_may_be_a_stranger_changes_no_customer(api, load):
    anna = existing(api, name="Anna Berg", emails=["a@example.com"], externalIds=["1"])
    ids = [anna, existing(api, phones=[PHONE]), existing(api, emails=["c@example.com"])]
    before = [api.get(f"/customers/{id}") for id in ids]
    rows = [",Eve Low,a@example.com,", "1,Max Ott,m@example.com,", f",Cy Day,c@example.com,{PHONE}"]
    file = "\n".join(["external id,name,email,phone", *rows])

    for dry in (True, False):
        assert_refused(load(file, dryRun=dry), {2: "Anna Berg", 3: "Anna Berg", 4: "merge them first"})

    assert [api.get(f"/customers/{id}") for id in ids] == before
    api.post(f"/customers/{ids[1]}/merge", {"customer": ids[2]})
    assert [outcomes(load(file)) for _ in range(2)] == [{"updated": 1, "refused": 2}, {"unchanged": 1, "refused": 2}]
    assert api.get(f"/customers/{ids[1]}", merged="false").items() > {"name": "Cy Day", "emails": []}.items()


def test_damaged_values_refuse_their_rows(load):
    rows = ["A,4.02123E+15,,", "B,,,-23125082", "C,,#N/A,", "D,n/a,-,none", "E,,at home,", "F,,,447700900101"]

    report = load("\n".join(["name,customer id,email,phone", *rows]))

    causes = ["lost digits", "-23125082", "spreadsheet error", "no email address", "at home", "ambiguous"]
    assert_refused(report, dict(enumerate(causes, 2)))


def test_a_rounded_id_is_refused_again_in_the_file_of_refused_rows(load):
    report = load(workbook([["name", "customer id"], ["A", 4021230000000001234]]), refusedFile=True)
    assert_refused(load(report["refusedFile"]), {2: "lost digits"})


def test_another_division_is_out_of_reach(api, load, other_centre):
    theirs = existing(other_centre.integration, name="Anna Berg", emails=["a@example.com"])
    file = "email,segment\na@example.com,vip"

    refused(api.request("POST", f"/customer-imports?division={other_centre.division}", content=file), 403)
    assert outcomes(load(file)) == {"created": 1}
    assert "segment" not in other_centre.integration.get(f"/customers/{theirs}")


def test_concurrent_changes_of_one_customer_are_all_kept(api, load):
    ids = [existing(api, externalIds=[f"k{n}-{k}" for k in range(3)]) for n in range(20)]
    files = ["customer id,email\n" + "".join(f"k{n}-{k},k{n}-{k}@example.com\n" for n in range(20)) for k in range(3)]

    with ThreadPoolExecutor() as pool:
        assert [outcomes(report) for report in pool.map(load, files)] == [{"updated": 20}] * 3

    assert [len(api.get(f"/customers/{id}")["emails"]) for id in ids] == [3] * 20


def test_concurrent_files_with_different_columns_create_each_customer_once(load):
    rows = "".join(f"\nd{n},d{n}@example.com" for n in range(40))

    with ThreadPoolExecutor() as pool:
        reports = pool.map(load, [f"customer id,email{rows}", f"row,email{rows}"])

    assert sum(report["counts"]["created"] for report in reports) == 40


def test_a_whole_name_completes_a_part_and_is_never_replaced_by_one(api, load):
    id = existing(api, name="Anna", emails=["a@example.com"], phones=[PHONE], externalIds=["2"])

    assert outcomes(load("email,name\na@example.com,Anna van Berg")) == {"updated": 1}
    for file in ("customer id,first name,last name\n2,,van Berg", "email,name\na@example.com,Anna"):
        assert outcomes(load(file)) == {"unchanged": 1}
    assert_refused(load("customer id,last name\n2,Lund"), {2: "whole name"})
    assert_refused(load(f"phone,last name\n{PHONE},van Berg"), {2: "belongs to Anna van Berg"})

    assert api.get(f"/customers/{id}")["name"] == "Anna van Berg"


def test_the_labels_in_an_address_book_are_no_addresses(api, load):
    header = "identifier,E-mail 1 - Label,E-mail 1 - Value,E-mail Display Name,Phone 1 - Label,Phone 1 - Value"

    load(f"{header}\nb4,* Home,a@example.com ::: b@example.com,Anna (a@example.com),Mobile,{PHONE}")

    [anna] = found(api, externalId="b4")
    assert (anna["emails"], anna["phones"]) == (["a@example.com", "b@example.com"], [PHONE])
