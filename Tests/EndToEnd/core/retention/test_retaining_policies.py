"""A retaining policy keeps its conversations until its own date, whatever the period of conversations is."""

from support.feed import sql
from support.fixtures import own_stack
from support.quality import path_of
from support.retention import advance_days
from support.waiting import until_equal

stack = own_stack(test_clock=True)


def test_a_policy_keeps_its_conversations_past_the_default_period_and_no_longer_than_its_own(stack, centre, quality):
    def statuses():
        paths = [f"/conversations/{each['conversation']}" for each in (for_ever, seven_years, other)]
        return [stack.admin.request("GET", path).status_code for path in paths]

    def chat(name, **policy):
        queue = centre.queue(name)
        quality.policy(name, criteria={"queues": [queue]}, **policy)
        agent = quality.staff(queue, f"{name} agent")
        return quality.chat("Hello", agent=agent, queue=queue)

    other = quality.chat()
    for_ever, seven_years = chat("Always", retain={}), chat("Seven", retain={"days": 2_555})
    until_equal(lambda: sql(stack, "SELECT count(*) FROM jobs WHERE kind = 'quality.retain' AND run_at < now()"), ["0"])
    assert stack.admin.get("/legal-holds/conversations")["items"] == []

    advance_days(stack, 1_830)

    until_equal(statuses, [200, 200, 404])
    assert len(quality.detail(seven_years)["lines"]) == 1
    messages = stack.admin.get(f"/conversations/{seven_years['conversation']}/messages")["items"]
    assert "Hello" in [message["text"] for message in messages]

    advance_days(stack, 730)

    until_equal(statuses, [200, 404, 404])
    assert stack.admin.request("GET", path_of(for_ever)).status_code == 200
