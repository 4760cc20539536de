"""Exports of the reports on workforce management and learning."""

from support.exports import download, start
from support.report_api import report
from support.waiting import until


def test_each_report_on_the_workforce_exports_in_every_format(workforce, performance):
    ann, day, api = workforce.agent("Ann Lee"), workforce.start, performance.supervisor.api
    workforce.management_unit(trading={"enabled": True})
    workforce.published(workforce.shift(ann.id, workforce.today, "00:00"), workforce.shift(ann.id, day))
    ann.api.post("/shift-trades", {"date": str(day)})
    ann.api.post("/time-off-requests", {"dates": [str(day)]})
    performance.assign(performance.module(), ann)

    for view in ("adherence", "timeOff", "shiftTrades", "learning"):
        until(lambda view=view: report(api, view)["hasData"], f"data in {view}")
        text, book, pdf = (
            download(api, start(api, kind, view=view, groupBy=["agent"])) for kind in ("csv", "xlsx", "pdf")
        )
        assert b"Ann Lee" in text and book.startswith(b"PK") and pdf.startswith(b"%PDF"), view
