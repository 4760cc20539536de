"""The values that a contact list stores from files that spreadsheets and other systems have written."""

import io
import json
from pathlib import Path

import openpyxl
import pytest

from support.api import refused

INPUTS = Path(__file__).parent / "inputs"
ANNA, TOM = "+493023125101", "+493023125102"
BRITONS = [["Anna Berg", "+447700900101"], ["Tom Reed", "+447700900102"], ["Isla Grant", "+447700900103"]]


def content_of(source):
    return source if isinstance(source, bytes) or "\n" in source else (INPUTS / source).read_bytes()


def german_list(outbound, **types):
    return outbound.contact_list(types={"name": "text", "phone": "phone"} | types, country="DE")


def load(outbound, id, source, **query):
    """Returns each stored contact's values in the order of the columns, and the report."""
    result = outbound.admin.call("POST", f"/contact-lists/{id}/imports", content=content_of(source), params=query)
    names = [field["name"] for field in result["report"]["fields"]]
    contacts = [item["values"] for item in outbound.admin.get(f"/contact-lists/{id}/contacts")["items"]]
    return [[values[name] for name in names if name in values] for values in contacts], result["report"]


def reasons(report):
    return {row["line"]: row["reason"] for row in report["refusedRows"]}


@pytest.mark.parametrize(
    ("source", "contacts"),
    [
        ("contacts-windows-1250.csv", [["Łukasz Woźniak", ANNA], ["Jiří Dvořák", TOM]]),
        ("contacts-mac-roman.csv", [["Jürgen Möller", ANNA]]),
        ("contacts-no-header.csv", BRITONS),
        ("contacts-year-headings.csv", BRITONS),
        ("030 23125101;Anna\n", [["Anna", ANNA]]),
        ("Full name,Telefonnummer\nAnna,030 23125101\n", [["Anna", ANNA]]),
        ("name,phone\nNone,493023125101.0\nTotal,'+49 30 23125102\n", [["None", ANNA], ["Total", TOM]]),
        ("name,CC,phone\nAnna Berg,+44,7700900101\n", BRITONS[:1]),
        ("Name;Vorwahl;Rufnummer\nAnna;030;23125101\nTom;30;23125102\n", [["Anna", ANNA], ["Tom", TOM]]),
        ("name,Country code,phone\nAnna Berg,44,7700900101\nTom,+49,030 23125102\n", [BRITONS[0], ["Tom", TOM]]),
        (
            "name,phone,Land\nEva,0664 1234567,Österreich\nTom,030 23125102,DE\n",
            [["Eva", "+436641234567"], ["Tom", TOM]],
        ),
    ],
)
def test_a_file_is_read_rightly_without_options(outbound, source, contacts):
    stored, report = load(outbound, german_list(outbound), source)

    assert (stored, reasons(report)) == (contacts, {})


@pytest.mark.parametrize(
    ("source", "contacts"),
    [
        (
            "contacts-two-phone-columns.csv",
            [["Anna Berg", "+442079460101", "+447700900101"], ["Tom Reed", "+442079460102", "+447700900102"]],
        ),
        ("contacts-year-headings.csv", [BRITONS[0], [*BRITONS[1], "Gold", "Gold"], [*BRITONS[2], "Silver"]]),
        ("contacts-no-header.csv", BRITONS),
        (
            "contacts-placeholders.csv",
            [
                ["Anna Berg", "+442079460101", "anna@example.com"],
                ["Tom Reed", "+447700900102", "tom@example.com"],
                ["Isla Grant", "+442079460103"],
            ],
        ),
        ("Anna Berg,07700 900101\nTom Reed,7700900102\n", BRITONS[:2]),
        ("Name,Note,note,,Phone\nAnna,a,b,c,07700 900101\n", [["Anna", "a", "b", "c", "+447700900101"]]),
        ("Имя,Телефон\nАнна,07700 900101\n", [["Анна", "+447700900101"]]),
        (
            "Phone,Email\n0,Anna <anna@example.com>\n07700 900102,mailto:tom@example.com\n",
            [["anna@example.com"], ["+447700900102", "tom@example.com"]],
        ),
    ],
)
def test_a_new_list_stores_what_its_preview_showed(outbound, source, contacts):
    preview = outbound.admin.call(
        "POST", "/contact-file-previews", content=content_of(source), params={"country": "GB"}
    )
    id = outbound.create("contact-lists", "New", columns=preview["columns"], country="GB")

    stored, report = load(outbound, id, source)

    assert (stored, reasons(report), report["ignoredColumns"]) == (contacts, {}, [])
    assert (report["preview"], report["counts"]) == (preview["report"]["preview"], preview["report"]["counts"])
    exported = outbound.admin.request("GET", f"/contact-lists/{id}/export").content
    assert load(outbound, id, exported)[0] == contacts


def test_two_columns_of_one_heading_get_their_own_numbers(outbound):
    columns = [{"name": name, "type": "phone", "heading": "Phone"} for name in ("phone", "column3")]
    id = outbound.create("contact-lists", "Twice", columns=columns, country="GB")

    assert load(outbound, id, "contacts-two-phone-columns.csv")[0][0] == ["+442079460101", "+447700900101"]


def test_a_lost_plus_is_restored_and_a_calculated_number_is_refused(outbound):
    stored, report = load(outbound, german_list(outbound), "contacts-excel-numbers.csv")

    assert stored == [["Anna Berg", ANNA], ["Tom Reed", "+447700900101"]]
    assert list(reasons(report)) == [4] and "calculation" in reasons(report)[4]
    assert [warning["kind"] for warning in report["warnings"]] == ["phoneFormat"]


@pytest.mark.parametrize(
    ("source", "kind"),
    [
        ("phone\n2065550101\n5072001234\n", "possiblyForeign"),
        ("phone,Country\n206 555 0101,U.S.A.\n507 200 1234,Narnia\n", "unknownCountry"),
    ],
)
def test_a_number_that_may_be_foreign_is_reported_with_its_line(outbound, source, kind):
    contacts, report = load(outbound, outbound.contact_list(types={"phone": "phone"}, country="US"), source)

    assert contacts == [["+12065550101"], ["+15072001234"]]
    assert [warning["lines"] for warning in report["warnings"] if warning["kind"] == kind] == [[3]]


def test_an_ambiguous_column_is_refused_until_its_format_is_chosen(outbound):
    id, content = german_list(outbound, spent="number"), "name;phone;spent\nTom;447700900101;1.042\n"
    formats = {}

    for name, choice in (("phone", "international"), ("spent", "comma")):
        stored, report = load(outbound, id, content, formats=json.dumps(formats))
        [column] = [column for column in report["columns"] if column["ambiguous"]]
        assert (stored, column["name"]) == ([], name) and choice in column["formats"]
        formats[column["position"]] = choice

    assert load(outbound, id, content, formats=json.dumps(formats))[0] == [["Tom", "+447700900101", "1042"]]


def test_the_whole_column_decides_a_number_and_spreadsheet_leftovers_are_refused(outbound):
    rows = [f"A;{ANNA};1.042", f"B;{ANNA};298,50 €", f"#REF!;{ANNA};1", f"4.02123E+15;{ANNA};1", "Total;;1.342,50"]

    stored, report = load(outbound, german_list(outbound, spent="number"), "\n".join(["name;phone;spent", *rows]))

    assert (stored, list(reasons(report))) == ([["A", ANNA, "1042"], ["B", ANNA, "298.50"]], [4, 5, 6])


def test_a_workbook_is_read(outbound):
    stored, report = load(outbound, german_list(outbound), "contacts.xlsx")

    assert ([phone for _, phone in stored], reasons(report)) == ([ANNA, TOM], {})


def test_a_sheet_can_be_chosen_and_its_cells_are_typed(outbound):
    book, file, id = openpyxl.Workbook(), io.BytesIO(), german_list(outbound, spent="number")
    for title, row in (("North", ["Anna", ANNA, 1]), ("South", ["Tom", 493023125102, 1.042])):
        sheet = book.create_sheet(title)
        sheet.append(["name", "phone", "spent"])
        sheet.append(row)
    book.save(file)

    _, report = load(outbound, id, file.getvalue(), dryRun="true")

    assert report["file"]["sheet"] == "North" and "otherSheets" in [warning["kind"] for warning in report["warnings"]]
    assert "West" in refused(outbound.upload(id, file.getvalue(), sheet="West"), 422)["detail"]
    assert load(outbound, id, file.getvalue(), sheet="South")[0] == [["Tom", TOM, "1.042"]]


def test_an_owner_is_found_by_a_name_in_either_order(centre, outbound):
    ida = centre.create("agents", "Ida Quarnström", division=centre.division)
    uwe = centre.create("agents", "Zwingli, Uwe", division=centre.division)
    file = f'name,phone,agent\nAnna,{ANNA},"Quarnström, Ida"\nTom,{TOM},Uwe Zwingli\n'

    stored, _ = load(outbound, german_list(outbound, agent="owner"), file)

    assert stored == [["Anna", ANNA, ida], ["Tom", TOM, uwe]]
