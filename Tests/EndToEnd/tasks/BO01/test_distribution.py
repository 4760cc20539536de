"""BO01, work automation: push, pull, parking, cancellation, bad input and divisions."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.desktop_page import DesktopPage
from support.task_pages import TaskListPage


@pytest.mark.main_path
def test_BO01_check_1_an_item_alerts_connects_and_is_listed_with_its_agent(centre, work, people):
    ann = centre.agent("Ann Lee", work.queue)
    desktop = DesktopPage(people.signed_in(ann)).go_on_queue()

    item = work.item(work.worktype(), "Refund order 4711")

    expect(desktop.offer("Refund order 4711")).to_be_visible()
    work.wait_for(item, routingState="alerting", assignee=None)
    assert desktop.accept_offer() == item
    work.wait_for(item, routingState="connected", assignee=ann.id)
    tasks = TaskListPage(desktop.page).open()
    expect(tasks.cell("Refund order 4711", "Routing state")).to_have_text("Connected")
    expect(tasks.cell("Refund order 4711", "Assigned to")).to_contain_text("Ann Lee")


def test_BO01_check_2_an_item_waits_until_a_qualified_agent_is_on_queue(centre, work):
    skill = centre.skill("Claims")
    item = work.item(work.worktype(skills=[{"skill": skill}]))
    bob = work.agent("Bob Ray")
    # Bob gets a younger item, so the queue has passed over the first one.
    work.connected(work.worktype("Letter"), bob)
    assert work.read(item)["routingState"] == "queued"

    ann = work.agent(skills=[{"skill": skill, "proficiency": 3}])

    assert centre.accept(ann) == item
    assert centre.offers_made(item) == [(ann.id, "connected")]


def test_BO01_check_3_the_higher_priority_is_offered_first(centre, work):
    worktype = work.worktype()
    low, high = work.item(worktype, priority=0), work.item(worktype, priority=5)
    for item in low, high:
        centre.wait_for_state(item, "waiting")

    ann = work.agent()

    assert centre.accept(ann) == high
    assert centre.offers_made(low) == []


def test_BO01_check_6_one_of_two_agents_takes_an_item_and_the_other_gets_a_conflict(centre, work):
    workbin = work.workbin()
    worktype = work.worktype(defaults={"workbin": workbin}, distribution="pull", pullIgnoresCapacity=True)
    items = [work.item(worktype) for _ in range(3)]
    agents = [work.agent(name) for name in ("Ann Lee", "Bob Ray")]
    for agent in agents:
        assert {found["id"] for found in agent.api.get("/workitems", workbin=workbin)["items"]} == set(items)
    start = Barrier(2)

    def take(agent, item):
        start.wait()
        return agent.api.request("POST", f"/workitems/{item}/take")

    for item in items:
        with ThreadPoolExecutor(2) as pool:
            responses = dict(zip(agents, pool.map(take, agents, [item] * 2), strict=True))
        winner, loser = sorted(agents, key=lambda agent: responses[agent].status_code)
        assert responses[winner].is_success, responses[winner].text
        refused(responses[loser], 409)
        work.wait_for(item, assignee=winner.id)
        assert centre.offers_made(item) == [(winner.id, "connected")]
        assert item not in [found["id"] for found in loser.api.get("/workitems", workbin=workbin)["items"]]


def test_BO01_check_10_a_parked_item_returns_to_its_agent_with_its_attributes(centre, work):
    worktype = work.worktype(attributes=[{"name": "order", "type": "text"}, {"name": "amount", "type": "number"}])
    ann = work.agent()
    item = work.connected(worktype, ann, attributes={"order": "4711"})
    ann.api.call("PATCH", f"/workitems/{item}", {"attributes": {"amount": 12.5}})

    assert ann.api.post(f"/workitems/{item}/park")["routingState"] == "parked"
    ann.go_off_queue()
    work.connected(worktype, work.agent("Bob Ray"))
    resumed = ann.api.post(f"/workitems/{item}/resume")

    assert (resumed["routingState"], resumed["assignee"]) == ("connected", ann.id)
    assert resumed["attributes"] == {"order": "4711", "amount": 12.5}
    assert centre.offers_made(item) == [(ann.id, "connected")]


def test_BO01_check_11_a_cancelled_item_is_never_offered(centre, work):
    worktype = work.worktype()
    item = work.item(worktype, priority=100)
    centre.wait_for_state(item, "waiting")

    work.source.post(f"/workitems/{item}/cancel")

    work.wait_for(item, routingState="disconnected", endReason="cancelled", statusCategory="closed")
    work.connected(worktype, work.agent())
    assert centre.offers_made(item) == []


def test_BO01_check_13_bad_input_names_its_field_and_creates_nothing(work):
    valid = {"name": "Check the claim", "worktype": work.worktype(attributes=[{"name": "amount", "type": "number"}])}
    cases = {
        "/worktype": {"worktype": "unknown"},
        "/name": {"name": None},
        "/dueDate": {"dueDate": "2090-02-01T00:00:00Z", "expirationDate": "2090-01-01T00:00:00Z"},
        "/priority": {"priority": "high"},
        "/attributes/amount": {"attributes": {"amount": "many"}},
    }

    for pointer, fields in cases.items():
        assert pointers(work.source.request("POST", "/workitems", valid | fields)) == [pointer]

    assert work.listed(includeTerminated="true") == []


def test_BO01_check_14_another_division_neither_lists_nor_reads_an_item(centre, other_centre, work):
    item = work.item(work.worktype(), workbin=work.workbin())
    assert [found["id"] for found in work.listed()] == [item]

    for user in other_centre.user("Sue Park", ["supervisor"]), other_centre.agent("Bob Ray"):
        for query in {}, {"division": centre.division}, {"queue": work.queue, "includeTerminated": "true"}:
            assert item not in [found["id"] for found in user.api.get("/workitems", **query)["items"]]
        for path in f"/workitems/{item}", f"/workitems/{item}/history", f"/conversations/{item}":
            refused(user.api.request("GET", path), 404)
        for action in "take", "complete":
            refused(user.api.request("POST", f"/workitems/{item}/{action}"), 404)
