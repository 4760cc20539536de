"""The meaning that imports give to the headings of columns."""

from pathlib import Path

import pytest

INPUTS = Path(__file__).parent / "inputs"
NUMBER = "+493023125101"
EMAIL = "anna@example.com"


def block(outbound, content, country="DE"):
    """Returns the entries, the ignored columns with their possible numbers, and the refused lines."""
    id = outbound.do_not_contact("Blocked", country=country)
    result = outbound.admin.call("POST", f"/do-not-contact-lists/{id}/imports", content=content)
    columns = result.get("ignoredColumns", [])
    ignored = {column.get("heading", column["position"]): column["possibleNumbers"] for column in columns}
    return outbound.entries(id), ignored, [problem["line"] for problem in result["problems"]]


@pytest.mark.parametrize(
    ("name", "country", "entries", "ignored"),
    [
        ("candidate", "GB", ["+447700900101", EMAIL], {"Name": 0}),
        ("german-heading", "DE", [NUMBER, "+493023125102", EMAIL, "tom@example.com"], {"Name": 0}),
        ("customer-number", "DE", [NUMBER], {"Customer number": 1}),
    ],
)
def test_every_phone_number_is_blocked_and_other_columns_are_named(outbound, name, country, entries, ignored):
    assert block(outbound, (INPUTS / f"opt-outs-{name}.csv").read_bytes(), country) == (entries, ignored, [])


def test_a_part_of_a_heading_hides_no_number(outbound):
    headings = ["Updated number", "Validated", "Accountant", "Account contact number", "Kundenhandy", "Kunden Fax"]
    headings += ["Mandate", "Caller ID", "Expired number", "Up-to-date number", "Customer no", "Paramount"]
    cells = [f"030 231251{index:02}" for index in range(len(headings))]

    result = block(outbound, f"{','.join(headings)}\n{','.join(cells)}\n")

    assert result == ([f"+4930{cell[4:]}" for cell in cells], {}, [])


def test_columns_of_other_digits_are_left_out_and_named(outbound):
    headings = ["ID", "Account No.", "customerId", "Kunden-Nr", "Geburtsdatum", "Date added", "Hotel account"]
    content = f"Phone,{','.join(headings)}\n030 23125101{',30231259' * len(headings)}\n"

    assert block(outbound, content) == ([NUMBER], dict.fromkeys(headings, 1), [])


def test_no_heading_hides_an_unmistakable_address_and_a_row_without_an_entry_is_refused(outbound):
    content = f"Account\n030 23125102\n{NUMBER}\n{EMAIL}\n"

    assert block(outbound, content) == ([NUMBER, EMAIL], {"Account": 1}, [2])


def test_a_row_of_data_gives_no_column_a_role(outbound):
    content = f"Anna,Street,{EMAIL}\nTom,030 23125101\n"

    assert block(outbound, content) == ([NUMBER, EMAIL], {1: 0}, [])


def test_the_date_of_something_else_ends_no_entry(outbound):
    content = "Phone,Expired contract\n030 23125101,2020-01-31\n"

    assert block(outbound, content) == ([NUMBER], {"Expired contract": 0}, [])


def test_a_new_contact_list_proposes_only_phone_columns_as_phones(outbound):
    phones = ["Phone 2", "homePhone", "Tel.", "Kundenrufnummer", "Work mobile", "Mobilnummer", "TÉLÉPHONE"]
    others = ["Teller", "Cellar", "Headphones", "Mobility"]
    content = f"Phone type,{','.join(phones + others)}\nwork{',03023125101' * len(phones + others)}\n"

    columns = outbound.admin.call("POST", "/contact-file-previews", content=content)["columns"]

    assert [column["heading"] for column in columns if column["type"] == "phone"] == phones
