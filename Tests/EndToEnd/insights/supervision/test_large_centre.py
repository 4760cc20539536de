"""Supervision of more agents than one page of the cluster's activity holds."""

from playwright.sync_api import expect

from support.fixtures import own_stack
from support.waiting import until_equal

stack = own_stack()
PAGE = 2_000


def test_live_and_alerts_cover_the_agents_after_the_first_page(centre, people, sue, threshold, enqueue):
    queue = centre.queue("Sales")
    ids = [centre.id(f"agent {number:04}") for number in range(PAGE)]
    entries = [{"kind": "agents", "id": id, "document": {"name": id, "division": centre.division}} for id in ids]
    for first in range(0, PAGE, 500):
        assert centre.admin.post("/configuration/apply", {"entries": entries[first : first + 500]})["applied"]
    centre.admin.put(f"/queues/{queue}/members/{ids[0]}", {})
    zoe = centre.agent("Zoe Last", queue)
    centre.connect(zoe)
    zoe.go_on_queue()
    threshold("Staff", "agentsOnQueue", warning=5, delaySeconds=0, queues=[queue])

    board = sue.api.get("/wallboard")
    assert (board["agentCount"], len(board["agents"]), board["agentsOnQueue"]) == (PAGE + 1, PAGE, 1)
    assert board["queues"][0]["staffing"] == [{"status": "idle", "count": 1}, {"status": "offline", "count": 1}]
    until_equal(
        lambda: [alert["detail"] for alert in sue.api.get("/alerts")["items"]],
        ["The number of agents on queue was 1. Threshold: Staff."],
    )
    assert sue.api.get("/statistics", groupBy="agent", limit=1000)["nextCursor"] == ids[999]
    assert "nextCursor" not in sue.api.get("/statistics", groupBy="agent", limit=1000, cursor=ids[-1])

    page = people.signed_in(sue, "/live")
    expect(page.get_by_role("link", name="1 Idle")).to_be_visible()
    page.get_by_role("button", name="Members").click()
    expect(page.get_by_role("checkbox", name="Zoe Last")).to_be_checked()
    page.goto(f"{centre.url}/live/agents")
    expect(page.get_by_role("row", name="Zoe Last")).to_contain_text("0%")
    expect(page.get_by_text("Showing 200 of 2,001")).to_be_visible()
    page.get_by_role("searchbox").fill(ids[-1])
    expect(page.get_by_role("row", name=ids[-1])).to_be_visible()

    waiting = enqueue(centre.queue("Unstaffed"))
    page.goto(f"{centre.url}/live/waiting?conversation={waiting}")
    page.get_by_role("button", name="Assign").click()
    page.get_by_label("Search by name").fill("zoe")
    expect(page.get_by_role("dialog").get_by_role("option")).to_have_text(["Choose an agent", "Zoe Last · Idle"])
