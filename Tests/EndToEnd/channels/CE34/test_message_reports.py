"""CE34, messaging: reports."""

from support.report_api import figures, report, wait_for_totals
from support.report_work import finish, working_agent


def test_CE34_check_14_percent_transferred_equals_a_count(centre):
    front, back = (centre.queue(name, afterContactWork="none") for name in ("Front", "Back"))
    ann, ben = working_agent(centre, "Ann", front), working_agent(centre, "Ben", back)
    deployment = centre.deployment(front, mode="messaging")
    transferred = set()
    for number in range(10):
        centre.visitor(deployment).say("Hello")
        conversation, owner = centre.accept(ann), ann
        if number in (1, 4, 8):
            ann.api.post(f"/conversations/{conversation}/transfer", {"queue": back})
            transferred.add(centre.accept(owner := ben))
        finish(centre, owner, conversation)

    supervisor = centre.user("Sue", ["supervisor"]).api
    wait_for_totals(supervisor, "queues", handled=13, transfers=3)
    wait_for_totals(supervisor, "outcomes", ended=10)
    web = {"mediaType": ["message"], "channel": ["web"]}
    assert figures(supervisor, "agents", "transferRate", filters=web) == {ann.id: 3 / 10, ben.id: 0}
    assert figures(supervisor, "queues", "transferRate", filters=web) == {front: 3 / 10, back: 0}
    behind = report(supervisor, "agents", filters=web, drillDown={"metric": "transferRate", "key": {"agent": ann.id}})
    assert {row["key"]["conversation"] for row in behind["rows"]} == transferred
    assert not report(supervisor, "queues", filters=web | {"channel": ["sms"]})["hasData"]
