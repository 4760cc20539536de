"""BO01: the call to the source system at completion."""

from playwright.sync_api import expect
from standardwebhooks import Webhook

from support.desktop_page import DesktopPage
from support.receiver import Reply
from support.task_pages import TaskForm, TaskListPage
from support.triggers import runs, wait_for_runs
from support.waiting import until

ATTRIBUTES = [{"name": "policy", "type": "text"}, {"name": "payout", "type": "integer"}]


def test_BO01_check_7_completion_calls_the_source_once_and_hides_the_item(centre, work, people, receiver):
    webhook = receiver.subscribe(eventTypes=["webhook.test"]).removeprefix("/webhooks/")
    claim = work.worktype(attributes=ATTRIBUTES, completion={"webhook": webhook})
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", work.queue))).go_on_queue()
    item = work.item(claim, "Storm damage", externalTag="CL-7", attributes={"policy": "P-1", "payout": 0})
    desktop.accept_offer()
    work.item(claim, "Still open", paused=True)

    form = TaskForm(desktop.page)
    form.field("Payout").fill("250")
    form.complete()

    wait_for_runs(centre, "succeeded", item=item)
    [call] = receiver.requests
    data = Webhook(receiver.secret).verify(call.body, call.headers)["data"]
    assert (data["externalTag"], data["attributes"]) == ("CL-7", {"payout": 250})
    work.wait_for(item, statusCategory="closed", endReason="completed")
    tasks = TaskListPage(people.signed_in(centre.user("Sam", ["supervisor"]), f"/tasks?worktype={claim}"))
    expect(tasks.row("Still open")).to_be_visible()
    expect(tasks.row("Storm damage")).to_have_count(0)
    tasks.show_terminated()
    expect(tasks.row("Storm damage")).to_be_visible()


def test_BO01_check_8_completions_during_an_outage_arrive_once_each(centre, work, receiver):
    claim = work.worktype(attributes=ATTRIBUTES, completion={"webhook": receiver.url, "attributes": ["policy"]})
    trigger, accepted = f"worktype:{claim}", []
    receiver.respond = lambda _: Reply(503)
    for tag in "ABC":
        work.source.post(f"/workitems/{work.item(claim, externalTag=tag, attributes={'policy': tag})}/complete", {})
    until(lambda: [run.get("result") for run in runs(centre, trigger=trigger)] == ["HTTP 503"] * 3, "failed attempts")

    receiver.respond = lambda request: accepted.append(request.event["data"]) or Reply()

    finished = wait_for_runs(centre, *["succeeded"] * 3, trigger=trigger)
    assert sorted(data["externalTag"] + data["attributes"]["policy"] for data in accepted) == ["AA", "BB", "CC"]
    attempts = {(request.headers["Idempotency-Key"], request.body) for request in receiver.requests}
    assert sorted(key for key, _ in attempts) == sorted(run["key"] for run in finished)
