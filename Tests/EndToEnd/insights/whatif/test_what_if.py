"""What-ifs on the day of `support/what_if_day.py`, through the API, tandemctl and the browser."""

import json

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.tandemctl import Tandemctl
from support.waiting import until_equal
from support.what_if import (
    advance,
    assert_replayed_as_recorded,
    phone_agent,
    replay,
    set_on_queue,
    start_morning,
    wait_until_reported,
)
from support.what_if_day import TARGET, Day, call, finish, recorded_day, supervisor

pytestmark = pytest.mark.moves_clock


@pytest.fixture(scope="module")
def day(stack, site):
    with recorded_day(stack, site) as recorded:
        yield recorded


def means(spreads):
    return {metric: spread["mean"] for metric, spread in spreads.items()}


def test_the_unchanged_replay_repeats_the_record_and_the_record_equals_the_clusters_statistics(day):
    result = day.replay(seeds=2)

    assert_replayed_as_recorded(result)
    statistics = day.api.get("/statistics", queue=day.centre.id("sales"))["items"][0]
    assert result["total"]["recorded"] == pytest.approx(
        {name: statistics[name] for name in result["total"]["recorded"]}, abs=0.01
    )
    assert [(row["recorded"]["answered"], row["recorded"]["waiting"]) for row in result["intervals"]] == [
        (2, 1),
        (1, 0),
    ]
    assert set(means(result["total"]["difference"]).values()) == {0}
    assert result["deviation"]["serviceLevel"] == 0
    assert result["warnings"] == [
        "Only 1 of the voice customers gave up on this day, so their patience is a rough estimate."
    ]


EFFECTS = [
    ({"kind": "copyAgent", "agent": "@ann", "count": 2}, "serviceLevel", 0.75),
    ({"kind": "addAgents", "queue": "@sales", "count": 3, "from": "09:04"}, "abandoned", 0),
    ({"kind": "removeAgent", "agent": "@ann", "from": "09:20"}, "answered", 2),
    ({"kind": "addSkill", "agent": "@bob", "skill": "@french", "proficiency": 2}, "serviceLevel", 0.5),
    ({"kind": "addMember", "agent": "@cy", "queue": "@sales"}, "serviceLevel", 0.5),
    ({"kind": "removeMember", "agent": "@ann", "queue": "@sales"}, "answered", 0),
    ({"kind": "volume", "percent": -50}, "offered", 2),
    ({"kind": "volume", "percent": 100, "until": "08:00"}, "offered", 4),
    ({"kind": "handleTime", "percent": -99}, "serviceLevel", 1),
]


def test_each_change_has_its_effect(day):
    users = [supervisor(day.centre, f"user {number}") for number in range(len(EFFECTS))]
    runs = [api.post("/what-ifs", day.body(change))["id"] for api, (change, _, _) in zip(users, EFFECTS, strict=True)]

    for run, (change, metric, value) in zip(runs, EFFECTS, strict=True):
        until_equal(lambda run=run: day.api.get(f"/what-ifs/{run}")["state"], "done")
        total = day.api.get(f"/what-ifs/{run}/results")["total"]
        assert (total["changed"][metric]["mean"], total["unchanged"]["serviceLevel"]["mean"]) == (value, 0.25), change


def test_seeds_give_a_spread(day):
    changed = day.replay({"kind": "volume", "percent": 400}, seeds=4)["total"]["changed"]

    assert changed["offered"] == {"mean": 20, "low": 20, "high": 20}
    wait = changed["averageSpeedOfAnswerSeconds"]
    assert wait["low"] < wait["mean"] < wait["high"]


def test_tandemctl_runs_shows_lists_and_deletes(day, stack, tmp_path):
    centre = day.centre
    tandemctl = Tandemctl(tmp_path, stack.url, stack.token("reporting", divisions=[centre.division]))
    run = ["what-if", "run", day.request["date"], "--time-zone", day.request["timeZone"], "--seeds", "1"]
    file = f"- {{kind: removeSkill, agent: {centre.id('ann')}, skill: {centre.id('french')}}}"

    done = tandemctl.run(
        *run, "-f", "-", "--change", "kind: volume, percent: 50, from: 08:30", "-o", "json", stdin=file
    )

    assert f"With the changes: No agent has the skill {centre.id('french')} at the proficiency that 6" in done.stderr
    id = json.loads(done.stdout)["run"]["id"]
    lines = [line.split() for line in tandemctl("what-if", "show", id, "--metric", "answered").splitlines()]
    assert [centre.id("sales"), "3", "3", "0", "-3"] in lines and ["09:30", "1", "1", "0", "-1"] in lines
    assert tandemctl("what-if", "list").splitlines()[1].split()[:3] == [id, day.request["date"], "done"]
    tandemctl("what-if", "delete", id)
    assert "There is no what-if" in tandemctl("what-if", "show", id, status=1)
    assert "percent" in tandemctl(*run, "--change", "kind: volume", status=1)
    assert "No contacts were recorded" in tandemctl("what-if", "run", "2001-02-03", status=1)


def test_bad_requests_name_their_field(day, other_centre):
    def rejected(*changes, **fields):
        return pointers(day.api.request("POST", "/what-ifs", day.body(*changes, **fields)))

    for date in ["2026-02-30", "yesterday", "", "2999-01-01", "1-2-3"]:
        assert rejected(date=date) == ["/date"]
    assert rejected(timeZone="Mars/Olympus") == ["/timeZone"]
    assert rejected(seeds=21) == ["/seeds"]
    for change, field in [
        ({"kind": "addAgents", "queue": other_centre.queue(), "count": 1}, "queue"),
        ({"kind": "removeAgent", "agent": phone_agent(other_centre, "Oli", {})}, "agent"),
        ({"kind": "removeMember", "agent": "@cy", "queue": "@sales"}, "agent"),
        ({"kind": "addSkill", "agent": "@ann", "skill": "@greek"}, "skill"),
        ({"kind": "rings", "queue": "@sales", "rings": [{"waitSeconds": 5, "addGroups": ["@x"]}]}, "rings/0/addGroups"),
        ({"kind": "volume", "percent": 5, "count": 1}, "count"),
        ({"kind": "volume", "percent": 5, "from": "9:60"}, "from"),
        ({"kind": "volume", "percent": 5, "from": "10:00", "until": "09:00"}, "until"),
    ]:
        assert rejected(change) == [f"/changes/0/{field}"]
    assert rejected(division=other_centre.division) == ["/division"]


def test_colleagues_can_read_a_run_and_a_repeated_request_starts_no_second_one(day, other_centre):
    headers = {"Idempotency-Key": "once"}
    ids = {day.api.call("POST", "/what-ifs", day.body(), headers=headers)["id"] for _ in range(2)}
    refused(day.api.request("POST", "/what-ifs", day.body(seeds=2), headers=headers), 422)

    (path,) = (f"/what-ifs/{id}" for id in ids)
    colleague = supervisor(day.centre, "kim")
    assert colleague.get(path)["canDelete"] is False
    refused(colleague.request("DELETE", path), 403)
    refused(supervisor(other_centre).request("GET", path), 404)
    other_centre.queue()
    wide = day.centre.stack.api("supervisor", divisions=[day.centre.division, other_centre.division])
    refused(colleague.request("GET", f"/what-ifs/{wide.post('/what-ifs', day.body())['id']}/results"), 404)


def test_a_supervisor_tries_rings_in_the_browser(day, people):
    page = people.signed_in(day.centre.user("Sue", ["supervisor"]), "/what-if", timezone_id=day.request["timeZone"])
    page.get_by_role("link", name="New what-if").click()
    page.get_by_label("Day", exact=True).fill(day.request["date"])
    page.get_by_label("Seeds").fill("2")
    page.get_by_role("button", name="Rings").click()
    page.get_by_role("button", name="Replay").click()
    queue = page.get_by_label("Queue", exact=True)
    expect(queue).to_have_attribute("aria-invalid", "true")
    queue.select_option(label="Sales")
    page.get_by_role("button", name="Add a ring").click()
    page.get_by_role("button", name="Then drop skills").click()
    page.get_by_role("checkbox", name="Advanced French").check()
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Add a ring").click()
    assert_accessible(page)
    page.get_by_role("button", name="Replay").click()

    expect(page.get_by_role("table", name="By queue").get_by_role("cell")).to_have_text(
        ["Sales", "25%", "25%", "50%", "+25 pts"]
    )
    assert_accessible(page)
    page.get_by_label("Metric").select_option(label="Offered")
    page.get_by_role("link", name="Sales", exact=True).click()
    page.reload()
    expect(page.get_by_role("table", name="By half-hour", exact=True).get_by_role("row").nth(1)).to_contain_text(
        "09:00444"
    )
    page.get_by_role("link", name="Edit a copy").click()
    expect(page.get_by_label("Seconds in ring 2")).to_have_value("30")
    page.get_by_role("link", name="Cancel").click()
    link = page.get_by_role("link", name="Rings of 30 s and 30 s in Sales")
    expect(link).to_be_visible()
    assert_accessible(page)
    link.click()
    page.get_by_role("button", name="Delete").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(page.get_by_role("link", name="New what-if")).to_be_visible()


def test_overflows_moves_transfers_and_outbound_calls_are_replayed_once(stack, centre):
    request = start_morning(stack)
    rules = {"autoAnswer": True, "serviceLevel": TARGET}
    backup, experts, wrong = (centre.queue(name, **rules) for name in ("Backup", "Experts", "Wrong"))
    front = centre.queue("Front", overflow={"maxWaitSeconds": 100, "action": "queue", "queue": backup}, **rules)
    ann, eve = phone_agent(centre, "Ann", {}, backup), phone_agent(centre, "Eve", {}, experts)
    for agent in (ann, eve):
        set_on_queue(centre, agent)
    body = {"mediaType": "voice", "queue": experts, "direction": "outbound", "customer": {"phone": "+493020001234"}}
    outbound = stack.api("agent", subject=eve).post("/conversations", body)["id"]
    centre.wait_for_state(outbound, "connected")
    overflowed, moved = call(centre, front, "waiting"), call(centre, wrong, "waiting")
    advance(stack, 100)
    centre.wait_for_state(overflowed, "connected")
    centre.admin.post(f"/conversations/{overflowed}/transfer", {"queue": experts})
    centre.wait_for_state(overflowed, "waiting")
    centre.admin.call("PATCH", f"/conversations/{moved}", {"queue": backup})
    for conversation in (moved, outbound, overflowed):
        finish(centre, conversation, 200)
    wait_until_reported(centre, request, offered=5, handled=3, flowOuts=1)
    day = Day(centre, request, supervisor(centre))

    result = day.replay({"kind": "addAgents", "queue": front, "count": 1})

    assert_replayed_as_recorded(result)
    offered = {row["queue"]: row["changed"]["offered"]["mean"] for row in result["queues"]}
    assert offered == {front: 1, wrong: 1, backup: 1, experts: 1}


def test_work_from_before_midnight_is_part_of_the_day(stack, centre):
    start_morning(stack)
    queue = centre.queue("Mail", autoAnswer=True, mediaTypes=["email"])
    first, _ = (call(centre, queue, "waiting", mediaType="email") for _ in range(2))
    request = start_morning(stack)
    set_on_queue(centre, phone_agent(centre, "Ann", {}, queue))
    centre.wait_for_state(first, "connected")
    advance(stack, 600)
    wait_until_reported(centre, request, answered=1)

    result = Day(centre, request, supervisor(centre)).replay()

    assert_replayed_as_recorded(result)
    assert [result["total"]["recorded"][name] for name in ("offered", "answered", "waiting")] == [0, 1, 1]
    assert "No email contact was handled" in result["warnings"][0]


def test_groups_cascades_callbacks_and_rules_that_name_another_division_are_replayed(stack, centre, other_centre):
    request = start_morning(stack)
    ann = phone_agent(centre, "Ann", {})
    rule = {"metric": "waiting", "queue": other_centre.queue(), "comparison": "lessThan", "value": 1, "waitSeconds": 5}
    routing = {
        "then": "conditionalGroups",
        "conditionalGroups": [rule | {"groups": [centre.create("groups", "Reserve", members=[ann])]}],
        "cascade": [{"afterSeconds": 100, "dropSupplementary": True}],
    }
    queue = centre.queue(
        routing=routing,
        autoAnswer=True,
        afterContactWork={"kind": "agentRequested", "seconds": 30},
        wrapUpCodes=[centre.wrap_up_code("Solved")],
        defaultWrapUpCode=centre.id("Solved"),
        callback={"enabled": True, "allowedNumbers": ["+49"]},
        overflow={"maxWaitSeconds": 400, "action": "callback"},
    )
    set_on_queue(centre, ann)
    conversation = call(centre, queue, "waiting", skills=[{"skill": centre.skill("Tax"), "supplementary": True}])
    advance(stack, 100)
    finish(centre, conversation, 900)
    wait_until_reported(centre, request, handled=1)

    result = Day(centre, request, supervisor(centre)).replay({"kind": "removeAgent", "agent": ann, "until": "09:10"})

    assert_replayed_as_recorded(result)
    assert [row["queue"] for row in result["queues"]] == [queue]
    assert [result["total"]["changed"][name]["mean"] for name in ("flowOuts", "answered")] == [1, 1]
    assert any("routing rules with other queues" in warning for warning in result["warnings"])


def test_a_run_resumes_after_a_crash_with_the_same_results(day, stack):
    advance(stack, 86_400)
    more = {"kind": "volume", "percent": 400}
    path = f"/what-ifs/{day.api.post('/what-ifs', day.body(more, more, seeds=20))['id']}"
    until_equal(lambda: day.api.get(path)["seedsDone"] > 0, True)

    stack.kill("apps")
    stack.wait_until_ready()
    advance(stack, 300)

    until_equal(lambda: day.api.get(path)["state"], "done")
    resumed = day.api.get(f"{path}/results")["total"]["changed"]
    assert means(resumed) == pytest.approx(means(day.replay(more, more, seeds=20)["total"]["changed"]))
    assert "200000 contacts" in replay(day.api, day.body(*[more] * 7))["error"]
