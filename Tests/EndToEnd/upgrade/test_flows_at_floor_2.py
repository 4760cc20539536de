"""Below version floor 3, a flow does without what the cluster lacks, and the customer is still served."""

import pytest

from support.flow_runs import Chatter, new_phone, publish_flow, step
from support.queue_flows import END, choose_flows, expect_runs, survey_flow, waiting_flow
from support.waiting import until_equal


@pytest.fixture
def centre(centre_at_floor_2):
    return centre_at_floor_2


def test_a_chat_reaches_its_agent_without_the_newer_routing_and_the_queues_flows(centre):
    queue, skill = centre.queue(callback={"enabled": True}), centre.skill("Tax")
    ann = centre.agent("Ann Lee", queue, skills=[{"skill": skill}])
    book = step("book", "keepPlace", number=new_phone(), failure="tell")
    hold = waiting_flow(centre, book, step("tell", "say", text="One moment."), END)
    choose_flows(centre, queue, waitingFlow=hold, afterAgentFlow=survey_flow(centre))
    routing = {"priority": 5, "skills": [skill], "preferredAgents": [ann.id], "contactClass": "refund"}
    flow = publish_flow(
        centre,
        step("line", "queueStatus", skills=[skill], saveAs="line", failure="staff"),
        step("staff", "say", text="{{line.agentsOnQueue}} on queue"),
        step("agent", "transfer", queue=queue, **routing),
    )

    chat = Chatter(centre, flow, queue)

    waiting = chat.ended()
    assert (waiting["priority"], waiting["skills"], waiting.get("preferredAgents")) == (5, [{"skill": skill}], None)
    assert chat.run()["path"][-1]["detail"].endswith("left out: contactClass, preferredAgents.")
    expect_runs(centre, chat.conversation, ("waiting", "failed"))
    until_equal(lambda: centre.integration.get("/callbacks")["items"], [])
    centre.connect(ann)
    ann.go_on_queue()
    ann.api.post(f"/conversations/{centre.accept(ann)}/end")
    expect_runs(centre, chat.conversation, ("waiting", "failed"), ("afterAgent", "failed"))
    assert (chat.visitor.status()["state"], chat.heard()) == ("ended", ["0 on queue"])
