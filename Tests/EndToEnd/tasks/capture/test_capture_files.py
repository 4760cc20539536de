"""Batches and imports, in the forms that spreadsheets and programs write."""

import csv
import io
import json
import random
from datetime import datetime, timedelta

import pytest

from support.api import refused
from support.waiting import until

CLEAN = """name,amount,urgent,orderedOn,dueDate,account
"Café, 5 €",1234.5,true,2031-02-03,2061-07-04T15:30:00Z,007
Tent,2000,false,2031-12-25,2061-01-31T22:59:59Z,
"""
GERMAN = """sep=;\r\n NAME ;Amount;Urgent;Ordered on;Due Date;Account;;\r\n;;;;\r
Café, 5 €;1.234,50;WAHR;03.02.2031;04.07.2061 17:30;007\r\n\r\nTent;2.000;FALSCH;25.12.2031;31.01.2061\r\n"""
AMERICAN = """Open claims\n\nSubject\tamount\turgent\tordered_on\tdue-date\taccount
Café, 5 €\t$1,234.50\tTRUE\t2/3/31\t7/4/2061 5:30 PM\t="007"\nTent\t2,000\tFALSE\t12/25/31\t1/31/2061"""


def test_every_form_of_a_file_gives_the_same_items(capture, work):
    capture.save(timeZone="Europe/Berlin", columns=[{"column": "subject", "field": "name"}])
    first = {"amount": 1234.5, "urgent": True, "orderedOn": "2031-02-03", "account": "007"}
    second = {"amount": 2000, "urgent": False, "orderedOn": "2031-12-25"}
    expected = [
        {"name": "Café, 5 €", "dueDate": "2061-07-04T15:30:00Z", "attributes": first},
        {"name": "Tent", "dueDate": "2061-01-31T22:59:59Z", "attributes": second},
    ]
    files = [CLEAN, CLEAN.encode("utf-8-sig"), GERMAN.encode("cp1252"), AMERICAN.encode("utf-16")]

    def content(item):
        return item["name"], datetime.fromisoformat(item["dueDate"]), item["attributes"]

    for file in [*files, json.dumps(expected, indent=1), "\r\n".join(map(json.dumps, expected))]:
        tasks = capture.batch(file)
        assert [task["errors"] for task in tasks] == [[], []]
        assert [content(work.read(task["item"])) for task in tasks] == list(map(content, expected)), file


def test_ambiguous_values_fail_their_row_until_the_notation_is_given(capture, work):
    capture.save()
    file = 'name,orderedOn,amount,externalTag\nA,03/02/2031\nB,,"1,234"\nC,30/02/2031\nD,,,1.23457E+11\n'

    details = [task["errors"][0]["detail"] for task in capture.batch(file)]
    for detail, advice in zip(details, ["date order", "decimal mark", "must be a date", "lost digits"], strict=True):
        assert advice in detail
    assert "day number" in capture.batch("name,orderedOn\nA,47882")[0]["errors"][0]["detail"]

    tasks = capture.batch(file, dateOrder="monthFirst", decimalMark="point")[:2]
    assert [work.read(task["item"])["attributes"] for task in tasks] == [{"orderedOn": "2031-03-02"}, {"amount": 1234}]

    file = "name;externalTag;score;amount\n" + "A;1;1.200;3,75-\n" * 2
    first, second = work.source.call("POST", f"{capture.path}/preview", content=file)["rows"]
    assert ([each["value"] for each in first["values"]], second["state"]) == (["A", "1", "1200", "-3.75"], "duplicate")


def test_grouped_and_signed_numbers_equal_plain_ones(capture, work):
    capture.save()

    def amounts(*rows, delimiter="\t"):
        file = "name|amount|businessValue\n" + "".join(f"A|{row}\n" for row in rows)
        tasks = capture.batch(file.replace("|", delimiter))
        return [work.read(task["item"])["attributes"]["amount"] if "item" in task else None for task in tasks]

    negative = ["1,234.50-", "1.234,50-", "1 234,50 -", "1.234,50 €-", "-€ 1'234.50", "$ (1,234.50)", "1234.5\u2212"]
    assert amounts(*negative) == [-1234.5] * len(negative)
    assert amounts("1.234.567-", "12,34,567.5", "-5-", "1,23,4", "5--") == [-1234567, 1234567.5, None, None, None]
    assert amounts("1.200-|3,75") == amounts("1,200-|3.75", delimiter=";") == [-1200]
    assert amounts("1.200-") == [None]
    assert amounts("\uff11\uff12\uff0e\uff15") == [12.5]


def test_an_unreadable_file_is_refused_and_a_bad_line_fails_alone(capture, work):
    capture.save()
    for file, cause in [
        ("", "empty"),
        ("name\n", "no tasks"),
        ("title,amount\nA,1", "no column “name”"),
        ('name\nA\n"B', "line 3"),
        (b"PK\x03\x04", "workbook"),
        ("name\n" + "A\n" * 1001, "1000 rows"),
    ]:
        assert cause in refused(work.source.request("POST", f"{capture.path}/batch", content=file), 422)["detail"]
    assert work.source.get("/captured-tasks")["items"] == []

    tasks = capture.batch('{"name": \n\n7\n{"name": "\\u0000"}\n{"name": "A", "colour": "red"}')

    assert [(task["line"], task["state"]) for task in tasks] == [
        (1, "failed"),
        (3, "failed"),
        (4, "failed"),
        (5, "created"),
    ]
    assert tasks[-1]["ignoredColumns"] == ["colour"]


def test_failed_rows_can_be_downloaded_corrected_and_imported_again(capture, work, crm):
    capture.save(lookups=[capture.lookup()])
    file = "externalTag;name;amount;account\n1;A;1;42\n1;A again;1;42\n2;=1+1;much;42\n;No tag;-2,5;\n"

    path, repeated = (capture.upload(file, headers={"Idempotency-Key": "same"}) for _ in range(2))

    assert (path, capture.counts(path)) == (repeated, {"created": 2, "duplicate": 1, "failed": 1})
    assert len(crm.requests) == 1
    failed = work.source.request("GET", f"{path}/failed-rows").content
    [row] = csv.DictReader(io.StringIO(failed.decode("utf-8-sig")), delimiter=";")
    assert (row["name"], row["Import error"]) == ("'=1+1", "Line 4: attributes.amount “much” must be a number")
    [task] = capture.batch(failed.replace(b'"much"', b"12"))
    assert work.read(task["item"])["name"] == "=1+1"


def test_a_running_import_delays_no_other_task_and_can_be_stopped(capture, work, crm):
    capture.save(lookups=[capture.lookup()])
    crm.fault = "slow"
    path = capture.upload("name,account\n" + "Row,42\n" * 2500)
    until(lambda: crm.requests, "the first look-up")

    other = capture.item()
    assert work.source.get(path)["counts"] == {"pending": 2500}
    work.source.post(f"{path}/stop")
    crm.fault = None

    later = capture.item(account="42")
    assert capture.counts(path) == {"discarded": 2500}
    assert {item["id"] for item in work.listed()} == {other["id"], later["id"]}


@pytest.mark.parametrize("seed", range(12))
def test_written_dates_and_numbers_read_back_and_noise_gets_a_result(capture, work, seed):
    capture.save()
    chance = random.Random(seed)
    order, local = chance.choice([("dayFirst", "%-d/%-m/%Y"), ("dayFirst", "%d.%m.%y"), ("monthFirst", "%m-%d-%Y")])
    mark, signs = chance.choice([("point", ",."), ("point", "'."), ("comma", ".,"), ("comma", "\u202f,")])
    times = [
        datetime.fromisoformat("2040-01-01T00:00Z") + timedelta(minutes=chance.randrange(10**7)) for _ in range(10)
    ]
    amounts = [round(chance.uniform(-1, 1) * 10 ** chance.randrange(9), 3) for _ in times]
    rows = []
    for time, amount in zip(times, amounts, strict=True):
        day = chance.choice([local, "%Y/%m/%d", "%-d %B %Y", "%b %-d, %Y"])
        clock = chance.choice(["%H:%M", "%-I:%M:%S %p", "%H:%M:%S.000%z"])
        rows.append(f"A|{time:{day} {clock}}|" + f"{amount:,.3f}".translate(str.maketrans(",.", signs)))
    noise = [
        "".join(c if c in "A|" or chance.random() < 0.8 else chance.choice("09.,:-e( ½") for c in row) for row in rows
    ]
    file = "\n".join(["name|dueDate|amount", *rows, *noise])

    tasks = capture.batch(file, dateOrder=order, decimalMark=mark, timeZone="UTC")

    items = [work.read(task["item"]) for task in tasks[: len(rows)]]
    assert [datetime.fromisoformat(item["dueDate"]) for item in items] == times
    assert [item["attributes"]["amount"] for item in items] == amounts
    assert {task["state"] for task in tasks} <= {"created", "failed"}


COSTLY_JSON = {
    "2000000 values": lambda: ('{"name":"A","skills":[' + "0," * 29_999 + "0]}\n") * 70,
    "200 characters": lambda: json.dumps({"name": "A", "links": [{"n" * 201: [1, 2]}]}),
    "split it": lambda: json.dumps({f"{index:0200}": "1,5" for index in range(200)}) + "\n{}" * 10_000,
}


@pytest.mark.parametrize("cause", COSTLY_JSON)
def test_json_that_would_cost_far_more_than_its_size_is_refused(capture, cause):
    capture.save()

    response = capture.source.request("POST", f"{capture.path}/imports", content=COSTLY_JSON[cause]())

    assert cause in refused(response, 422, "unreadable-tasks")["detail"]


def test_a_row_with_thousands_of_skills_fails_alone(capture):
    capture.save()

    many, plain = capture.batch(json.dumps([{"name": "A", "skills": list(range(5_000))}, {"name": "B"}]))

    assert "more than 100 items" in many["errors"][0]["detail"]
    assert plain["state"] == "created"
