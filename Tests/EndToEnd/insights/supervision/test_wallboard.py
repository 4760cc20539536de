"""The wallboard and the cluster's activity routes, without a browser."""

import json
from operator import itemgetter

from support.api import refused
from support.waiting import until, until_equal

load = itemgetter("waiting", "connected", "agentsOnQueue")


def listed(user, **query):
    return [item["id"] for item in user.api.get("/activity/interactions", **query)["items"]]


def test_figures_and_lists_follow_media_type_and_division(centre, other_centre, sue, enqueue):
    chat = centre.chat()
    chat.reply("How can I help?")
    chat.agent.go_off_queue()
    oldest, urgent = enqueue(chat.queue, mediaType="message"), enqueue(chat.queue, priority=100)

    until_equal(lambda: sue.api.get("/statistics", queue=chat.queue)["items"][0]["answered"], 1)
    [queue] = sue.api.get("/wallboard", queue=chat.queue)["queues"]
    assert load(queue) == (2, 1, 0)
    assert itemgetter("offered", "answered")(queue["statistics"]) == (3, 1)
    [messages] = sue.api.get("/wallboard", queue=chat.queue, mediaType="message")["queues"]
    assert load(messages) == (1, 0, 0)
    assert messages["statistics"] == {"offered": 1, "answered": 0, "leftQueue": 0}
    assert listed(sue, queue=chat.queue) == [urgent, oldest]
    assert [id for id in listed(sue, limit=500) if id in (oldest, urgent)] == [oldest, urgent]
    assert listed(sue, queue=chat.queue, mediaType="message") == [oldest]
    assert listed(sue, queue=chat.queue, state="connected") == [chat.id]

    outsider = other_centre.user("Otto", ["supervisor"]).api
    for path in ("/wallboard", "/activity/queues", "/activity/agents", "/activity/interactions?limit=500"):
        assert chat.queue in json.dumps(sue.api.get(path))
        assert centre.division not in json.dumps(outsider.get(path))
        refused(outsider.request("GET", path, params={"queue": chat.queue}), 404)
    refused(sue.api.request("GET", "/wallboard", params={"from": "yesterday"}), 400)


def test_a_viewer_sees_only_own_divisions_of_shared_staff(centre, other_centre, sue):
    queue, foreign_queue = centre.queue(), other_centre.queue()
    ann = centre.agent("Ann", queue, foreign_queue)
    otto = other_centre.agent("Otto", queue)
    other_centre.connect(otto)
    otto.go_on_queue()

    def read(api):
        board = api.get("/wallboard", queue=queue)
        [figures] = board["queues"]
        staffing = {part["status"]: part["count"] for part in figures["staffing"]}
        memberships = {agent["id"]: set(agent["queues"]) for agent in board["agents"]}
        return board["agentsOnQueue"], figures["agentsOnQueue"], staffing, memberships

    assert read(centre.admin) == (1, 1, {"idle": 1, "offline": 1}, {ann.id: {queue, foreign_queue}, otto.id: {queue}})
    assert read(sue.api) == (0, 0, {"offline": 1}, {ann.id: {queue}})


def test_the_time_in_a_status_restarts_only_when_the_status_changes(centre, sue):
    queue = centre.queue()
    ann, bob = centre.agent("Ann", queue), centre.agent("Bob", queue)
    centre.connect(ann)

    def since(user):
        agents = sue.api.get("/wallboard", queue=queue)["agents"]
        return next(agent.get("statusSince") for agent in agents if agent["id"] == user.id)

    ann.go_on_queue()
    began = until(lambda: since(ann), "the start of Ann's status")
    assert since(bob) is None
    ann.go_on_queue()
    bob.go_off_queue()
    until(lambda: since(bob), "the start of Bob's status")
    assert since(ann) == began
    ann.go_off_queue()
    until(lambda: (since(ann) or "") > began, "a later start")


def test_a_percentage_needs_enough_interactions(centre, sue, threshold):
    threshold("Abandons", "abandonPercent", warning=10, critical=100, minimumInteractions=2, raiseAlerts=False)

    def read():
        [queue] = sue.api.get("/wallboard", queue=centre.id("Unstaffed"))["queues"]
        return queue["statistics"]["leftQueue"], queue["breaches"]

    centre.abandoned()
    until_equal(read, (1, []))
    centre.abandoned()
    until_equal(read, (2, [{"metric": "abandonPercent", "severity": "warning", "limit": 10}]))


def test_a_queue_longer_than_a_page_is_counted_and_ranked(centre, sue, enqueue):
    queue = centre.queue(mediaTypes=["chat", "workitem"])
    oldest = enqueue(queue, priority=-1000)
    lines = (json.dumps({"name": "Claim", "queue": queue}) + "\n") * 600
    centre.integration.request(
        "POST", "/workitems/batch", content=lines, headers={"Content-Type": "application/x-ndjson"}
    ).raise_for_status()

    until_equal(lambda: load(sue.api.get("/wallboard", queue=queue)["queues"][0]), (601, 0, 0))
    page = sue.api.get("/activity/interactions", queue=queue, limit=3)
    assert (page["total"], [item["position"] for item in page["items"]]) == (601, [1, 2, 3])
    assert listed(sue, queue=queue, mediaType="chat") == [oldest]
    other = centre.queue("Other")
    alone = enqueue(other)
    until_equal(lambda: listed(sue, ids=f"{other},unknown"), [alone])


def test_agents_are_selected_before_the_limit_and_listed_with_their_present_work(centre, sue):
    chat = centre.chat(name="Zoe Lee")
    for name in ("ann Lee", "Bob Ray"):
        centre.agent(name, chat.queue)

    def first(**query):
        board = sue.api.get("/wallboard", queue=chat.queue, agentLimit=1, **query)
        [agent] = board["agents"]
        return board["agentMatches"], agent["name"], [work["state"] for work in agent["inHand"]]

    assert first(agentSort="name") == (3, "ann Lee", [])
    assert first(agentSort="-name", agentStatus="offline") == (2, "Bob Ray", [])
    until_equal(lambda: first(agentSort="status", agentName="LEE"), (2, "Zoe Lee", ["connected"]))
    until_equal(lambda: first(agentSort="-time"), (3, "Zoe Lee", ["connected"]))
    chat.agent.api.post(f"{chat.path}/hold")
    until_equal(lambda: first(agentSort="status"), (3, "Zoe Lee", ["held"]))
