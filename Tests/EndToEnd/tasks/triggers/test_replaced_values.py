"""Triggers on attributes that change again before their run reads the item."""

from support.feed import stalled
from support.triggers import call_trigger, wait_for_runs

ATTRIBUTES = [{"name": "amount", "type": "integer"}, {"name": "note", "type": "text"}]


def set_attributes(work, item, **values):
    work.source.call("PATCH", f"/workitems/{item}", {"attributes": values})


def create_large(centre, receiver, *events):
    condition = "item.attributes.amount > 500"
    return call_trigger(centre, receiver, *events, name="Large", condition=condition, attributes=["amount", "note"])


def test_each_run_has_the_values_of_its_event(stack, centre, work, receiver):
    claim = work.worktype(attributes=ATTRIBUTES)
    large = create_large(centre, receiver, "created", "changed")

    with stalled(stack, "triggers"):
        item = work.item(claim, attributes={"amount": 900})
        work.wait_for(item, routingState="queued")
        set_attributes(work, item, amount=100, note="a")
        set_attributes(work, item, amount=700)
        set_attributes(work, item, amount=200, note=None)

    wait_for_runs(centre, "succeeded", "skipped", "succeeded", "skipped", trigger=large)
    assert [request.event["data"]["attributes"] for request in receiver.requests] == [
        {"amount": 900, "note": None},
        {"amount": 700, "note": "a"},
    ]
    assert not any("replacedAttributes" in request.event["data"] for request in receiver.requests)
    changes = work.source.get(f"/workitems/{item}/replaced-values")["items"]
    assert [change["attributes"] for change in changes] == [
        {"amount": 700, "note": "a"},
        {"amount": 100},
        {"amount": 900, "note": None},
    ]


def test_a_run_that_needs_a_lost_value_is_a_dead_letter_until_it_is_redelivered(stack, centre, work, receiver):
    claim = work.worktype(attributes=ATTRIBUTES)
    large = create_large(centre, receiver, "created")
    sending = call_trigger(centre, receiver, "created", name="Sending", attributes=["amount"])
    counting = call_trigger(centre, receiver, "created", name="Counting", condition="item.attributes.size() > 5")
    other = call_trigger(centre, receiver, "created", name="Other", condition="item.attributes.note == 'amount'")
    noted = call_trigger(centre, receiver, "created", name="Noted", attributes=["note"])

    with stalled(stack, "triggers"):
        item = work.item(claim, attributes={"amount": 900, "note": "a"})
        work.wait_for(item, routingState="queued")
        for amount in range(21):
            set_attributes(work, item, amount=amount)

    for trigger in (large, sending, counting):
        [run] = wait_for_runs(centre, "dead", trigger=trigger)
        assert run["result"].startswith("The value of amount at the event is no longer known.")
    wait_for_runs(centre, "skipped", trigger=other)
    wait_for_runs(centre, "succeeded", trigger=noted)
    assert [request.event["data"]["attributes"] for request in receiver.requests] == [{"note": "a"}]

    centre.admin.post("/trigger-runs/redeliver", {"trigger": sending})

    wait_for_runs(centre, "succeeded", trigger=sending)
    assert receiver.requests[-1].event["data"]["replacedAttributes"] == ["amount"]
