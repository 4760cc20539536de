"""Labels on conversations, in the search and in the reports."""

import pytest

from support.api import pointers, refused
from support.conversation_search import change_labels, found, label, search, wait_for_found
from support.erasure import wait_for_erasure
from support.exports import csv_rows, download, start
from support.report_api import figures, report, wait_for_totals
from support.waiting import until


@pytest.mark.main_path
def test_an_agent_labels_a_conversation_and_the_search_shows_and_filters_by_it(centre, quality):
    sue, ann = centre.user("Sue", ["supervisor"]).api, quality.agent.api
    refund, urgent = centre.id("refund"), label(centre, "Urgent")
    sue.put(f"/labels/{refund}", {"name": "Refund", "color": "#aa3300", "division": centre.division})
    plain, id = quality.play("A plain question"), quality.connect("A hard question")

    assert change_labels(ann, id, add=[urgent]) == ["Urgent"]
    assert change_labels(ann, id, add=[refund, urgent]) == ["Urgent", "Refund"]
    wait_for_found(sue, "question", [id], label=refund)
    assert search(sue, "hard")[0]["labels"][1] == {"id": refund, "name": "Refund", "color": "#aa3300"}

    assert change_labels(ann, id, remove=[refund]) == ["Urgent"]
    assert found(sue, "question", label=refund) == []
    assert change_labels(sue, plain, add=[refund]) == ["Refund"]
    wait_for_found(sue, "", [id, plain], label=f"{refund},{urgent}")

    sue.delete(f"/labels/{urgent}")
    label(centre, "Urgent")
    assert ann.get(f"/conversations/{id}/labels")["items"] == found(sue, label=urgent) == []


def test_a_refused_change_of_labels_changes_nothing(centre, other_centre, quality):
    ann, id = quality.agent.api, quality.connect()
    path, foreign = f"/conversations/{id}/labels", label(other_centre, "Secret")
    own = [label(centre, f"Label {number}") for number in range(21)]

    assert pointers(ann.request("POST", path, {"add": [own[0], foreign, "missing"]})) == ["/add/1", "/add/2"]
    assert pointers(ann.request("POST", path, {"add": own[:1], "remove": own[:1]})) == ["/remove/0"]
    assert ann.get(path)["items"] == []
    change_labels(ann, id, add=own[:20])
    assert "at most 20" in refused(ann.request("POST", path, {"add": own[20:]}), 409)["detail"]
    assert len(change_labels(ann, id, add=own[20:], remove=own[:1])) == 20

    stranger = centre.agent("Sam Roy").api
    assert len(stranger.get(path)["items"]) == 20
    assert stranger.request("POST", path, {"remove": own[1:2]}).status_code in (403, 404)
    refused(other_centre.user("Olga", ["supervisor"]).api.request("GET", path), 404)
    assert foreign not in [item["id"] for item in ann.get("/labels", limit=500)["items"]]
    refused(ann.request("PUT", f"/labels/{own[0]}", {"name": "Mine", "division": centre.division}), 403)
    moved = {"name": "Moved", "division": other_centre.division}
    assert pointers(centre.admin.request("PUT", f"/labels/{own[1]}", moved)) == ["/division"]
    bad = {"name": " ", "color": "url(x)!"}
    assert pointers(centre.admin.request("PUT", "/labels/bad", bad)) == ["/color", "/name"]


def test_reports_and_exports_filter_and_group_by_label(centre, quality):
    sue = centre.user("Sue", ["supervisor"]).api
    refund, urgent = label(centre, "Refund"), label(centre, "Urgent")
    both, one, _ = (quality.play("Hello", "Agent: Hi") for _ in range(3))
    change_labels(sue, both, add=[refund, urgent])
    change_labels(sue, one, add=[refund])
    wait_for_totals(sue, "queues", answered=3)
    until(lambda: figures(sue, "agents", "handled") == {quality.agent.id: 3}, "the three to be handled")

    def listed(**query):
        return sorted(row["key"]["conversation"] for row in report(sue, **query)["rows"])

    assert figures(sue, "queues", "answered", filters={"label": [refund]}) == {quality.queue: 2}
    assert figures(sue, "queues", "answered", filters={"label": [""]}) == {quality.queue: 1}
    assert figures(quality.agent.api, "agents", "handled", filters={"label": [urgent]}) == {quality.agent.id: 1}
    assert figures(sue, "channels", "messagesReceived", groupBy=["queue"], filters={"label": [urgent]}) == {
        quality.queue: 1
    }
    grouped = report(sue, "queues", groupBy=["label"], columns=["answered"])
    rows = {row["texts"].get("label"): row["numbers"]["answered"] for row in grouped["rows"]}
    assert (rows, grouped["totals"]) == ({"Refund": 2, "Urgent": 1, None: 1}, {"answered": 3})
    assert listed(view="interactions", filters={"label": [refund]}) == sorted([both, one])
    assert listed(view="queues", drillDown={"metric": "answered", "key": {"label": urgent}}) == [both]
    export = start(sue, columns=["conversation", "labels"], filters={"label": [urgent]})
    assert csv_rows(download(sue, export))[1:] == [[both, "Refund, Urgent"]]


def test_a_label_keeps_its_figures_after_an_erasure_until_it_is_deleted(centre, other_centre, quality):
    sue, maya = centre.user("Sue", ["supervisor"]).api, centre.customer("Maya Chen")
    id, refund = quality.play("Hello", "Agent: Hi"), label(centre, "Refund")
    centre.admin.put(f"/conversations/{id}/customer", {"customer": maya})
    change_labels(sue, id, add=[refund])
    wait_for_totals(sue, "queues", answered=1)

    wait_for_erasure(centre.admin, centre.admin.delete(f"/customers/{maya}"))

    assert sue.get(f"/conversations/{id}/labels")["items"] == []
    assert figures(sue, "queues", "answered", groupBy=["label"]) == {refund: 1}
    moved = {"name": "Refund", "division": other_centre.division}
    assert pointers(centre.admin.request("PUT", f"/labels/{refund}", moved)) == ["/division"]
    sue.delete(f"/labels/{refund}")
    assert figures(sue, "queues", "answered", groupBy=["label"]) == {"": 1}
