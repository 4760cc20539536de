"""Exports of the reports on quality."""

from support.exports import download, start
from support.marker import marked_chat


def test_each_report_on_quality_exports_in_every_format(centre):
    marked_chat(centre, "Ann Lee")
    api = centre.user("Sue", ["supervisor"]).api

    for view in ("evaluations", "surveys", "analytics"):
        text, book, pdf = (
            download(api, start(api, kind, view=view, groupBy=["agent"])) for kind in ("csv", "xlsx", "pdf")
        )
        assert b"Ann Lee" in text and book.startswith(b"PK") and pdf.startswith(b"%PDF"), view
