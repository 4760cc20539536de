"""A crash of the applications during a script's unsafe action."""

from concurrent.futures import ThreadPoolExecutor

from support.api import refused
from support.fixtures import own_stack
from support.scripts import case_button, create_script, field, page, ready_agent, start_chat
from support.waiting import until

stack = own_stack(test_clock=True)


def test_an_interrupted_action_becomes_unknown_and_is_not_repeated(stack, centre, crm):
    queue = centre.queue()
    create_script(centre, page("start", case_button(crm.case_action()), field("subject")), queues=[queue])
    agent = ready_agent(centre, "Ann", queue)
    path = f"/conversations/{start_chat(centre, queue, crmId='c1')}/script"
    centre.accept(agent)
    press = {"page": "start", "button": "create", "values": {"subject": "Boots"}}

    crm.fault = "slow"
    with ThreadPoolExecutor() as pool:
        interrupted = pool.submit(agent.api.request, "POST", path, press)
        until(lambda: crm.requests, "the call")
        with stack.without("apps"):
            assert interrupted.exception()
            crm.fault = None
    centre.connect(agent)
    stack.advance(seconds=46)

    assert agent.api.post(path, press)["blocks"][0]["status"] == "unknown"
    refused(agent.api.request("POST", path, press | {"calls": 1}), 409)
    assert len(crm.requests) == len(crm.cases) == 1
