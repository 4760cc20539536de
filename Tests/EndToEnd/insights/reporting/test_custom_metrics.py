"""Metrics that supervisors define by formula."""

import io
import re
from types import SimpleNamespace

import openpyxl
import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.centre import Centre
from support.change_history import undelete
from support.exports import DAILY, csv_rows, download, export_request, start
from support.report_api import all_rows, columns_of, figures, report, wait_for_totals
from support.report_work import abandon, handle, working_agent


@pytest.fixture(scope="module")
def day(stack, site):
    """Sales has answered 3 of 4 chats, Returns 0 of 2, and Billing 1 of 1."""
    with Centre(stack, site.origin) as centre:
        sales, returns, billing = (centre.queue(name) for name in ("Sales", "Returns", "Billing"))
        abandon(centre, sales)
        abandon(centre, returns, 2)
        handle(centre, working_agent(centre, "Ann", sales), sales, 3)
        handle(centre, working_agent(centre, "Ben", billing), billing)
        sue = centre.user("Sue", ["supervisor"])
        wait_for_totals(sue.api, "queues", offered=7, abandoned=3, handled=4)
        yield SimpleNamespace(centre=centre, sue=sue, api=sue.api, sales=sales, returns=returns, billing=billing)


def put(day, name, formula, **fields):
    document = {"name": name, "division": day.centre.division, "report": "queues", "formula": formula} | fields
    return day.api.request("PUT", f"/custom-metrics/{day.centre.id(name)}", document)


def define(day, name, formula, **fields):
    """Returns the metric's column."""
    put(day, name, formula, **fields).raise_for_status()
    return f"custom.{day.centre.id(name)}"


def term(day, name):
    return f'custom["{day.centre.id(name)}"]'


def mistake(response):
    [error] = refused(response, 422)["errors"]
    return f"{error['pointer']} {error['detail']}"


def test_a_total_comes_from_totals_and_a_division_by_zero_has_no_value(day):
    lost = define(day, "Lost per answer", "abandoned / answered")

    page = report(day.api, "queues", columns=[lost])

    assert figures(day.api, "queues", lost) == {day.sales: pytest.approx(1 / 3), day.returns: None, day.billing: 0}
    assert page["totals"] == {lost: 0.75}
    assert [column["title"] for column in page["columns"]] == ["Queue", "Lost per answer"]


@pytest.mark.parametrize(
    ("formula", "sales", "returns"),
    [
        ("1 / 2 * offered", 2, 1),
        ("offered - answered - abandoned * 2", -1, -2),
        ("-(offered - 1.5)", -2.5, -0.5),
        ("offered + 0 * averageHandleSeconds", 4, None),
        ("offered >= 3 && !(answered == 0) ? answered / offered : 0", 0.75, 0),
        ("averageHandleSeconds >= 0 ? 1 : 2", 1, None),
        ("offered * 1e12 * 1e12", None, None),
    ],
)
def test_a_formula_calculates_with_real_numbers_and_passes_on_missing_values(day, formula, sales, returns):
    values = figures(day.api, "queues", define(day, "Calculation", formula))

    assert (values[day.sales], values[day.returns]) == (sales, returns)


def test_sorting_covers_all_pages_and_exports_have_the_format(day):
    net = define(day, "Net answers", "(answered - abandoned) / offered", format="percent")
    delay = define(day, "Delay", "60 * (abandoned - answered)", format="duration")
    query = {"view": "queues", "columns": [net, delay], "sort": f"-{net}"}

    assert [row["key"]["queue"] for row in all_rows(day.api, **query, limit=1)] == [day.billing, day.sales, day.returns]
    assert csv_rows(download(day.api, start(day.api, **query))) == [
        ["Queue", "Net answers", "Delay (s)"],
        ["Billing", "1", "-60"],
        ["Sales", "0.5", "-120"],
        ["Returns", "-1", "120"],
    ]
    sheet = openpyxl.load_workbook(io.BytesIO(download(day.api, start(day.api, "xlsx", **query))))["Report"]
    assert (sheet["B3"].value, sheet["B3"].number_format, sheet["C3"].value) == (0.5, "0.0%", "-0:02:00")


def test_a_metric_is_offered_where_its_metrics_mean_the_same(day):
    twice, left = define(day, "Twice handled", "2 * handled"), define(day, "Left", "abandoned")

    assert twice in columns_of(day.api, "agents") and left in columns_of(day.api, "skills")
    assert sorted(figures(day.api, "agents", twice).values()) == [2, 6]
    for view in ("agents", "flows", "interactions"):
        assert left not in columns_of(day.api, view)
        assert pointers(day.api.request("POST", "/reports/query", {"view": view, "columns": [left]})) == ["/columns/0"]


def test_a_metric_over_a_part_that_cannot_be_grouped_has_no_value(day):
    pace = define(day, "Per hour", "handled / signedInSeconds * 3600", report="agents")

    assert all(value > 0 for value in figures(day.api, "agents", pace).values())
    assert set(figures(day.api, "agents", pace, groupBy=["queue"]).values()) == {None}


def test_mistakes_name_their_field_and_cause(day):
    cases = {
        "abandoned /": "column 12: expected a value",
        "abandond / offered": "'abandond', which is not a metric of this report; did you mean 'abandoned'?",
        "offered % 2": "expected a number, a name, or a calculation",
        "offered + '; DROP TABLE users'": "expected a number, a name, or a calculation",
        "offered > 1": "expected a number, a name, or a calculation",
        "offered ? 1 : 2": "expected a comparison",
        "1 + 2": "at least one metric",
        "offered * 1e300": "too large",
        "custom.missing": "not a custom metric",
        "offered" + "*(1+1+1)" * 40: "more than 100",
    }
    for formula, cause in cases.items():
        assert (found := mistake(put(day, "Wrong", formula))).startswith("/formula") and cause in found, formula
    assert pointers(put(day, "Wrong", "offered", report="interactions")) == ["/report"]
    assert pointers(day.api.request("POST", "/reports/query", {"view": "queues", "columns": ["custom.missing"]}))


def test_metrics_build_on_each_other_without_cycles(day):
    define(day, "Base", "handled")
    define(day, "Middle", f"{term(day, 'Base')} + 1", report="agents")
    top = define(day, "Top", f"{term(day, 'Middle')} * 10")
    assert report(day.api, "queues", columns=[top])["totals"] == {top: 50}

    assert mistake(put(day, "Base", term(day, "Base"))) == "/formula uses itself"
    assert mistake(put(day, "Base", term(day, "Top"))) == "/formula uses itself, through “Top”, “Middle”"
    assert "would break “Middle”" in mistake(put(day, "Base", "offered"))
    assert (
        day.centre.id("Middle")
        in refused(day.api.request("DELETE", f"/custom-metrics/{day.centre.id('Base')}"), 409)["detail"]
    )
    define(day, "Base", "2 * handled")
    assert report(day.api, "queues", columns=[top])["totals"] == {top: 90}


def test_another_division_neither_sees_nor_uses_a_metric(day, other_centre):
    secret = define(day, "Secret", "offered")
    otto = other_centre.user("Otto", ["supervisor"]).api
    own = {"name": "Copy", "division": other_centre.division, "report": "queues", "formula": term(day, "Secret")}

    assert secret not in columns_of(otto, "queues")
    assert pointers(otto.request("POST", "/reports/query", {"view": "queues", "columns": [secret]})) == ["/columns/0"]
    assert pointers(otto.request("PUT", f"/custom-metrics/{other_centre.id('copy')}", own)) == ["/formula"]
    assert pointers(otto.request("POST", "/reports/preview", {"metric": own})) == ["/metric/formula"]


def test_its_users_are_listed_and_survive_its_deletion_until_it_is_restored(day):
    column, id = define(day, "Passing", "offered"), day.centre.id("Passing")
    query = {"view": "queues", "period": "last7Days", "columns": [column]}
    widgets = [{"id": "a", "title": "Passing", "display": "figure", "query": query}]
    day.api.put(f"/dashboards/{id}", {"name": "Board", "widgets": widgets})
    day.api.post("/report-schedules", export_request(name="Daily", **query) | {"recurrence": DAILY, "isPaused": True})
    day.centre.user("Sam", ["supervisor"]).api.put(f"/saved-views/{id}", {"name": "Private", "query": query})

    use = day.api.get("/references", kind="custom-metrics", id=id)
    assert ([each["name"] for each in use["usedBy"]], use["hidden"]) == (["Board", "Daily"], 1)

    day.api.force("DELETE", f"/custom-metrics/{id}")
    page = report(day.api, "queues", columns=["offered", column])
    assert (page["columns"][-1]["title"], page["totals"]) == ("Passing (deleted)", {"offered": 7})
    day.api.put(f"/dashboards/{id}", {"name": "Renamed", "widgets": widgets})
    undelete(day.api, "custom-metrics", id)
    assert report(day.api, "queues", columns=[column])["totals"] == {column: 7}


def test_a_supervisor_writes_previews_and_uses_a_formula(day, people):
    page = people.signed_in(day.sue, "/reports/custom-metrics")
    name = f"Lost {day.centre.division}"
    page.get_by_role("link", name="New metric").click()
    page.get_by_label("Name").fill(name)
    page.get_by_label("Show as").select_option(label="Percentage")
    formula = page.get_by_label("Formula")

    formula.fill("abandoned / ")
    expect(formula).to_have_accessible_description(re.compile("column 13: expected a value"))
    page.get_by_label("Insert a metric").select_option(label="Offered")
    expect(formula).to_have_value("abandoned / offered")
    preview = page.get_by_role("table", name="Preview").get_by_role("row")
    expect(preview).to_contain_text(["Billing010%", "Returns22100%", "Sales1425%", "Total3742.9%"])
    assert_accessible(page)
    page.get_by_role("button", name="Create").click()
    expect(page.get_by_role("button", name="History")).to_be_visible()

    page.get_by_role("link", name="Queue performance").click()
    page.get_by_role("button", name="Columns").click()
    page.get_by_role("checkbox", name=name).check()
    page.keyboard.press("Escape")
    expect(page.get_by_role("table", name="Queue performance").get_by_role("columnheader", name=name)).to_be_visible()
    page.get_by_label("Metric of the first chart").select_option(label=name)
    expect(page.get_by_role("figure", name=f"{name} over time")).to_be_visible()


def test_a_widget_highlights_a_negative_value_past_its_threshold(day, people):
    column = define(day, "Behind", "60 * (handled - offered)", format="duration")
    query = {"view": "queues", "period": "last7Days", "groupBy": [], "columns": [column]}
    widget = {"id": "a", "title": "Behind", "display": "figure", "query": query}
    thresholds = {"direction": "below", "warning": -60, "critical": -120}
    id = day.centre.id("behind")
    day.api.put(f"/dashboards/{id}", {"name": "Pace", "widgets": [widget | {"thresholds": thresholds}]})

    page = people.signed_in(day.sue, f"/reports/dashboards/{id}")

    expect(page.get_by_role("main")).to_contain_text(re.compile("Behind.*-3:00.*Critical|Behind.*Critical.*-3:00"))


def test_a_widget_names_a_deleted_metric_draws_its_others_and_can_be_mended(day, people):
    gone, id = define(day, "Gone", "abandoned / offered", format="percent"), day.centre.id("gone")
    query = {"view": "queues", "period": "last7Days", "groupBy": []}
    figure = {"id": "a", "title": "Alone", "display": "figure", "query": query | {"columns": [gone]}}
    chart = {"id": "b", "title": "Both", "display": "bar", "query": query | {"columns": [gone, "abandonRate"]}}
    day.api.put(f"/dashboards/{id}", {"name": "Losses", "widgets": [figure, chart]})
    day.api.force("DELETE", f"/custom-metrics/{id}")

    page = people.signed_in(day.sue, f"/reports/dashboards/{id}")

    expect(page.get_by_text("Gone (deleted)")).to_have_count(2)
    expect(page.get_by_role("figure", name="Both")).to_contain_text("Abandon rate")
    page.get_by_role("button", name=re.compile("Alone")).last.click()
    page.get_by_role("menuitem", name="Edit").click()
    expect(page.get_by_label("Metric", exact=True)).to_have_value("")
    page.get_by_label("Metric", exact=True).select_option(label="Offered")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("Gone (deleted)")).to_have_count(1)
