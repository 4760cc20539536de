"""Who sees and changes evaluations, interactions and policies."""

from support.api import pointers, refused
from support.notifications import mailbox_fixture
from support.quality import NO, YES, Quality, path_of, sheet
from support.report_api import figures
from support.survey_links import survey_action
from support.waiting import until_equal

mail = mailbox_fixture()


def test_an_agent_sees_only_their_own_released_evaluations(centre, quality):
    ann, eve, form = quality.agent, quality.evaluator(), quality.form()
    sales = centre.queue("Sales")
    bob = quality.staff(sales, "Bob Ray")
    first, second = quality.chats("A", "B")
    released = quality.evaluate(first, form, eve, greeted=YES, solved=NO)
    unfinished = quality.assign(second, form, eve)
    eve.api.put(f"{unfinished}/draft", sheet(greeted=NO))
    of_bob = quality.evaluate(quality.chat(agent=bob, queue=sales), form, eve, greeted=NO, solved=NO)

    assert [f"/evaluations/{each['id']}" for each in quality.evaluations(ann)] == [released]
    assert quality.evaluations(ann, agent=bob.id) == []
    for path in (unfinished, of_bob):
        refused(ann.api.request("GET", path), 404)
        refused(ann.api.request("POST", f"{path}/dispute", {"comment": "Unfair"}), 404)
    refused(ann.api.request("POST", f"{released}/release", sheet(greeted=YES, solved=YES)), 403)
    refused(ann.api.request("GET", path_of(first)), 403)
    refused(ann.api.request("POST", "/quality-interactions/search", {}), 403)
    until_equal(lambda: figures(ann.api, "evaluations", "averageScore", groupBy=["agent"]), {ann.id: 50})

    # The draft of a rescore stays hidden too.
    assert pointers(ann.api.request("POST", f"{released}/dispute", {})) == ["/comment"]
    ann.api.post(f"{released}/dispute", {"comment": "I solved it"})
    eve.api.put(f"{released}/draft", sheet(greeted=NO, solved=NO))
    assert ann.api.get(released)["scores"]["total"] == 50


def test_evaluators_score_only_what_is_theirs_and_never_their_own_work(centre, quality):
    eve, finn, form = quality.evaluator(), quality.evaluator("Finn"), quality.form()
    interaction, answers = quality.chat(), sheet(greeted=YES, solved=YES)
    new = {"interaction": interaction["id"], "form": form}
    centre.user(quality.agent.name, ["agent", "qualityEvaluator"])

    assert pointers(quality.agent.sign_in().request("POST", "/evaluations", new)) == ["/evaluator"]
    refused(eve.api.request("POST", "/evaluations", new | {"evaluator": finn.id}), 403)
    path = f"/evaluations/{eve.api.post('/evaluations', new)['id']}"
    refused(eve.api.request("POST", "/evaluations", new), 409)
    refused(finn.api.request("POST", f"{path}/release", answers), 409)
    eve.api.post(f"{path}/release", answers)
    refused(eve.api.request("POST", f"{path}/release", answers), 409)
    refused(quality.admin.api.request("DELETE", path), 409)
    assert quality.admin.api.post(f"{path}/release", sheet(greeted=NO, solved=YES))["summary"]["state"] == "rescored"


def test_another_division_sees_and_changes_nothing(centre, other_centre, quality, mail):
    eve, form, other = quality.evaluator(), quality.form(), Quality(other_centre)
    calibration = {"form": form, "evaluators": [eve.id, quality.evaluator("Finn").id]}
    policy = quality.policy(survey=survey_action(quality, mail), calibration=calibration)
    other.policy(delete=True)
    interaction = quality.chat("My parcel is late", customer={"email": mail.new_customer()})
    evaluation = quality.evaluate(interaction, form, eve, greeted=YES, solved=NO)
    [calibration] = quality.admin.api.get("/calibrations")["items"]
    quality.admin.api.put(f"{path_of(interaction)}/protection", {"reason": "Complaint"})
    api = other.admin.api

    assert interaction["policies"] == [policy]
    paths = [path_of(interaction), evaluation, f"{evaluation}/suggestions", f"/calibrations/{calibration['id']}"]
    for path in (*paths, f"/quality-policies/{policy}", f"/evaluation-forms/{form}/versions"):
        refused(api.request("GET", path), 404)
    lists = ["/evaluations", "/calibrations", "/survey-responses", "/recording-audit"]
    for path in (*lists, f"/conversations/{interaction['conversation']}/quality-interactions"):
        assert quality.admin.api.get(path)["items"], path
        assert centre.division not in api.request("GET", path).raise_for_status().text, path
    assert interaction["id"] not in other.search() + other.search(content=[{"text": "parcel"}])
    assert api.post("/topic-proposals", {"criteria": {"queues": [quality.queue]}})["interactions"] == 0
    refused(api.request("POST", "/evaluations", {"interaction": interaction["id"], "form": other.form()}), 404)
    refused(api.request("POST", f"{evaluation}/release", sheet(greeted=NO, solved=NO)), 404)
    refused(api.request("POST", f"/quality-policies/{policy}/draw"), 404)
    for division in (centre.division, None):
        document = other.document(division=division, delete=True, confirmsDeletion=True)
        assert api.request("PUT", f"/quality-policies/{other_centre.id('Wide')}", document).status_code in (403, 422)
