"""After the demo morning with a node and the applications killed, the reports equal a count from the clients' history.

Counts must be equal. A client knows the time of a change only between its request and the response, and misses rings
while its node is down, so durations and unanswered offers must lie within the bounds that the history allows.
"""

import json
import os
import subprocess
from collections import Counter, defaultdict

import pytest

from support.fixtures import own_stack
from support.processes import ROOT, program
from support.report_api import all_rows, columns_of, figures, report, wait_for_roll_ups, wait_for_totals
from support.waiting import until

stack = own_stack(nodes=3, sample=True)

# The morning of `make run`, which the quick build keeps up with. For a busier one: DEMO='--interactions 2000'.
DEMO = os.environ.get("DEMO", "--interactions 400 --factor 20").split()
# Seconds by which a server's time of a change can differ from the clients' clock.
SLACK = 0.05


def run_morning(stack, history):
    def wait_for_more():
        def offered():
            return report(stack.admin, "queues")["totals"].get("offered", 0)

        before = offered()
        until(lambda: offered() >= before + 20, "further interactions")

    files = ["--tokens", stack.directory / "tokens.json", "--history", history]
    command = [program("tandem-lab"), "demo", *DEMO, *files, "--servers", *stack.node_urls.values()]
    with subprocess.Popen(command, cwd=ROOT) as demo:
        try:
            wait_for_more()
            with stack.without("n2"):
                wait_for_more()
            stack.kill("apps")
            assert demo.poll() is None
            demo.wait(timeout=900)
        finally:
            demo.kill()
    stack.wait_until_ready()
    return demo.returncode


class Contact:
    """One conversation as its clients saw it."""

    def __init__(self, records):
        self.records = records
        self.create = self.acknowledged("create")[0]
        self.reason = next(record["endReason"] for record in records if "endReason" in record)
        self.accept = next(iter(self.acknowledged("accept")), None)

    def acknowledged(self, operation):
        return [record for record in self.records if (record["operation"], record["outcome"]) == (operation, "ok")]

    def code(self, api, queue):
        if given := self.acknowledged("wrapUp"):
            return given[-1]["code"]
        if any((record["operation"], record["outcome"]) == ("wrapUp", "unknown") for record in self.records):
            # The demo ended during the request, so only the cluster knows its outcome.
            return api.get(f"/conversations/{self.create['conversation']}")["segments"][-1]["wrapUpCode"]
        return "" if queue["afterContactWork"] in ("none", {"kind": "none"}) else queue["defaultWrapUpCode"]

    def wait(self):
        """Returns bounds of the wait in seconds. It entered its queue between its creation and its first ring."""
        rang = self.acknowledged("offerAlerting")[0]["completed"]
        return seconds(self.accept["first"] - rang, self.accept["completed"] - self.create["first"])


def seconds(least, most):
    return max(0, least / 1e6 - SLACK), most / 1e6 + SLACK


def read_contacts(history):
    records, first_tries = defaultdict(list), {}
    for record in map(json.loads, history.read_text().splitlines()[1:]):
        start = record["invoked"]
        record["first"] = first_tries.setdefault(record["key"], start) if "key" in record else start
        if "conversation" in record:
            records[record["conversation"]].append(record)
    return {id: Contact(own) for id, own in records.items()}


def counted(api, view, metric, **query):
    return +Counter(figures(api, view, metric, **query))


def check_queues(api, contacts, dimension, keys, queues):
    def target(contact):
        return queues[contact.create["queue"]]["serviceLevel"][contact.create["mediaType"]]["seconds"]

    rows = all_rows(api, "queues", groupBy=[dimension], columns=list(columns_of(api, "queues")))
    assert {row["key"][dimension] for row in rows} == {key for contact in contacts for key in keys(contact.create)}
    for row in rows:
        own = [contact for contact in contacts if row["key"][dimension] in keys(contact.create)]
        served, got = [contact for contact in own if contact.accept], row["numbers"]
        abandoned = sum(contact.reason == "abandoned" for contact in own)
        assert got["offered"] == got["leftQueue"] == len(own)
        assert got["answered"] == got["handled"] == len(served)
        assert (got["abandoned"], got["abandonRate"]) == (abandoned, abandoned / len(own))
        assert got["declined"] == sum(len(contact.acknowledged("decline")) for contact in own)
        assert got["transfers"] == got["consults"] == got["flowOuts"] == got["holdSeconds"] == 0
        assert sum(one.wait()[0] for one in served) <= got["waitSeconds"] <= sum(one.wait()[1] for one in served)
        possibly, surely = (sum(one.wait()[bound] <= target(one) for one in served) for bound in (0, 1))
        assert surely <= got["answeredInTarget"] <= possibly


def check_agents(api, contacts, history):
    def by_agent(operation):
        return Counter(record["agent"] for contact in contacts for record in contact.acknowledged(operation))

    assert counted(api, "agents", "accepted") == counted(api, "agents", "handled") == by_agent("accept")
    assert counted(api, "agents", "declined") == by_agent("decline")
    records = map(json.loads, history.read_text().splitlines())
    rang_out = Counter(record["agent"] for record in records if record.get("offerOutcome") == "unanswered")
    unanswered = counted(api, "agents", "unanswered")
    assert rang_out <= unanswered
    offers = sum(len(contact.acknowledged("explain")[-1]["receipts"]) for contact in contacts)
    assert (unanswered + by_agent("accept") + by_agent("decline")).total() <= offers


def test_every_figure_equals_a_count_from_the_history(stack, tmp_path):
    # The sample shop has work items of its own.
    api, history = stack.api("supervisor", divisions=["north", "south"]), tmp_path / "history.jsonl"
    status = run_morning(stack, history)
    by_id = read_contacts(history)
    contacts = list(by_id.values())
    served = [contact for contact in contacts if contact.accept]
    queues = {queue["id"]: queue for queue in api.get("/queues")["items"]}
    wait_for_totals(api, "queues", leftQueue=len(contacts), handled=len(served))
    wait_for_totals(api, "outcomes", ended=len(contacts))
    stack.admin.post("/reports/roll-ups/rebuild")
    wait_for_roll_ups(stack)

    check_queues(api, contacts, "queue", lambda create: [create["queue"]], queues)
    check_queues(api, contacts, "mediaType", lambda create: [create["mediaType"]], queues)
    check_queues(api, contacts, "skill", lambda create: create["skills"] or [""], queues)
    check_agents(api, contacts, history)
    codes = Counter(contact.code(api, queues[contact.create["queue"]]) for contact in served)
    assert counted(api, "wrapUpCodes", "handled") == codes
    assert counted(api, "outcomes", "ended") == Counter(contact.reason for contact in contacts)
    listed = [(row["key"]["conversation"], row["texts"]["endReason"]) for row in all_rows(api, "interactions")]
    assert sorted(listed) == sorted((id, contact.reason) for id, contact in by_id.items())
    # The history cannot determine these exactly, so they are compared with the cluster's statistics.
    for name in ("talkSeconds", "afterContactWorkSeconds", "shortAbandons", "unanswered", "serviceLevel"):
        expected = {item["queue"]: item.get(name) for item in api.get("/statistics")["items"] if item["offered"]}
        assert figures(api, "queues", name) == pytest.approx(expected, rel=0.001, abs=0.001), name
    assert status == 0, "The reports are right, but the demo found a fault in routing"
