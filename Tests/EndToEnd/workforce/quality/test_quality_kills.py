"""Policies and evaluations when the applications are killed."""

from support.api import Api
from support.fixtures import own_stack
from support.notifications import mailbox_fixture
from support.quality import NO, YES, sheet
from support.survey_links import SurveyLink, survey_action
from support.waiting import until

stack = own_stack(test_clock=True)
mail = mailbox_fixture()


def test_a_kill_loses_no_evaluation_and_repeats_no_invitation(stack, centre, quality, mail):
    eve = quality.evaluator()
    quality.policy(evaluation={"form": quality.form(), "evaluators": [eve.id]}, survey=survey_action(quality, mail))
    addresses = [mail.new_customer() for _ in range(9)]
    conversations = [quality.play(customer={"email": addresses[0]})]
    link = SurveyLink(quality, mail.expect(1)[0].sent.text)
    path = f"/evaluations/{quality.evaluations(eve)[0]['id']}"
    draft = eve.api.put(f"{path}/draft", sheet(greeted=YES, solved=NO))["sheet"]
    for number, address in enumerate(addresses[1:]):
        queue = centre.queue(f"Queue {number}")
        agent = quality.staff(queue, f"Agent {number}")
        conversations.append(quality.connect(agent=agent, queue=queue, customer={"email": address}))
    node = Api(stack.node_urls["n1"], stack.token("admin"))

    # The kill comes while the policies are applied to these six, and the last two end while nothing runs.
    for id in conversations[1:7]:
        node.post(f"/conversations/{id}/end")
    until(lambda: len(quality.evaluations(eve)) > 1, "the first of the assignments")
    with stack.without("apps"):
        for id in conversations[7:]:
            node.post(f"/conversations/{id}/end")
    stack.advance(minutes=5)  # Ends the leases of its jobs.

    interactions = sorted(quality.analysed(id)["id"] for id in conversations)
    assert sorted(each["interaction"] for each in quality.evaluations(eve)) == interactions
    assert eve.api.get(path)["sheet"] == draft

    def settled_surveys():
        items = quality.admin.api.get("/survey-responses")["items"]
        return all("delivery" in each for each in items) and items

    surveys = until(settled_surveys, "a result for each invitation")
    assert sorted(each["interaction"] for each in surveys) == interactions
    recipients = [each.to for each in mail.sent()]
    # A mail that was being submitted at the kill is not repeated, so it may be missing.
    delivered = {addresses[conversations.index(each["conversation"])] for each in surveys if each["delivery"] == "sent"}
    assert len(recipients) == len(set(recipients)) and set(addresses[7:]) <= delivered <= set(recipients)
    assert link.answer(rating=5).status_code == 200
