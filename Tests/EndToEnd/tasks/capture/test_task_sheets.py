"""Tasks from spreadsheets, with what those leave behind."""

import json
from datetime import date

from support.api import refused
from support.sheets import assert_refused, imported, outcomes, saved_table, warning_lines, workbook


def test_exponents_error_values_and_totals_are_reported(capture, work):
    capture.define_worktype(attributes=[{"name": "order", "type": "text"}, {"name": "amount", "type": "number"}])
    capture.save()
    file, causes = saved_table("tasks-sheet.csv"), {2: "lost digits", 3: "spreadsheet error", 4: "totals"}

    for route, query in [("preview", {}), ("imports", {"dryRun": True}), ("imports", {}), ("batch", {})]:
        assert_refused(imported(work.source, f"{capture.path}/{route}", file, **query), causes)

    tasks = capture.batch(file)
    assert [task["state"] for task in tasks] == ["failed"] * 3 and work.listed() == []
    assert [error["field"] for error in tasks[0]["errors"]] == ["attributes.order", "customer.phone"]


def test_placeholders_are_no_tags_customers_or_numbers(capture, work):
    capture.save()
    file = "name,externalTag,amount,level,customer.externalId,queue\nA,n/a,-,None,n/a,-\nB,n/a,N/A,,n/a,\n"

    tasks = capture.batch(file)

    assert [task["state"] for task in tasks] == ["created", "created"]
    item = work.read(tasks[0]["item"])
    assert item["attributes"] == {"level": "None"} and "n/a" not in json.dumps(item)


def test_a_row_that_is_marked_as_deleted_becomes_no_task(capture, work):
    capture.save()

    report = imported(work.source, f"{capture.path}/batch", "name,Deleted\nA,no\nB,yes\n", waitSeconds=50)

    assert_refused(report, {3: "marks the row as inactive"})
    assert [item["name"] for item in work.listed()] == ["A"]


def test_json_text_is_stored_as_it_is_sent(capture):
    capture.save()
    assert capture.item(account="1.5E+10", level="#N/A")["attributes"] == {"account": "1.5E+10", "level": "#N/A"}


def test_a_calculated_phone_number_fails_and_an_unknown_one_is_a_warning(capture, work):
    capture.save()
    file = "name,customer.phone\nA,-23125082\nB,ask at reception\nC,+44 7700 900772\nD,+44 7700 900772,more\n"

    report = imported(work.source, f"{capture.path}/batch", file, waitSeconds=50)

    assert_refused(report, {2: "-23125082", 5: "more cells"})
    assert warning_lines(report)["unreadPhone"] == [3]
    assert sorted(item["name"] for item in work.listed()) == ["B", "C"]


def test_a_dry_run_predicts_the_import_with_its_mapping_and_formats(capture, work):
    capture.save()
    path = f"{capture.path}/imports"
    file = "Case\tWhat\tSum\tqueue\tlevel\n1\tA\t1.042\t\tx\n1\tA again\t\t\t\n2\tB\t\tnowhere\t\n"
    mapping = {"externalTag": "Case", "name": 2, "attributes.amount": "Sum", "attributes.level": ""}

    assert "name" in imported(work.source, path, file, dryRun=True)["errors"][0]
    refused(work.source.request("POST", f"{capture.path}/preview", content=file), 422, "unreadable-tasks")
    assert imported(work.source, path, file, dryRun=True, mapping=mapping)["columns"][2]["ambiguous"]
    report = imported(work.source, path, file, dryRun=True, mapping=mapping, formats={"Sum": "comma"})

    assert (outcomes(report), report["ignoredColumns"]) == ({"created": 1, "unchanged": 1, "refused": 1}, ["level"])
    assert work.source.get("/captured-tasks")["items"] == []
    started = capture.upload(file, params={"mapping": json.dumps(mapping), "formats": '{"Sum": "comma"}'})
    assert capture.counts(started) == {"created": 1, "duplicate": 1, "failed": 1}
    assert [(item["name"], item["attributes"]) for item in work.listed()] == [("A", {"amount": 1042})]


def test_a_workbook_keeps_its_types_and_its_failed_rows_fail_again_until_corrected(capture, work):
    capture.save(decimalMark="comma")
    rows = [["A", 1.042, True, 4021230000001], ["B", 1, False, 4021230000000001234], ["C", "#DIV/0!"]]

    path = capture.upload(workbook([["name", "amount", "urgent", "account"], *rows]))

    assert capture.counts(path) == {"created": 1, "failed": 2}
    assert work.listed()[0]["attributes"] == {"amount": 1.042, "urgent": True, "account": "4021230000001"}
    failed = work.source.request("GET", f"{path}/failed-rows").content
    assert [(task["name"], task["state"]) for task in capture.batch(failed)] == [("B", "failed"), ("C", "failed")]


def test_a_date_that_a_spreadsheet_may_have_swapped_is_reported(capture, work):
    capture.save()
    rows = [["name", "orderedOn"], ["A", date(2027, 3, 2)], ["B", "15/02/2027"], ["C", date(2027, 2, 2)]]

    tasks = capture.batch(workbook(rows))

    assert [task["state"] for task in tasks] == ["failed", "created", "created"]
    assert "swapped" in tasks[0]["errors"][0]["detail"]
    assert [work.read(task["item"])["attributes"]["orderedOn"] for task in tasks[1:]] == ["2027-02-15", "2027-02-02"]
