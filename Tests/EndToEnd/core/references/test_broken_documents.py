"""A live document that any change has broken is marked and raises an alert, until it is mended."""

from support.api import Api
from support.decision_tables import Table
from support.flow_runs import publish_flow, step
from support.providers.mail import Mail
from support.references import WITHOUT_EMAIL, Routing, changed, expect_alerts, would_break
from support.waiting import until


def broken_flows(api):
    return {each["id"]: each["causes"] for each in api.get("/broken-documents", kind="flows", limit=500)["items"]}


def test_a_queue_deleted_on_a_node_breaks_its_table_and_flow_until_it_is_back(stack, centre, other_centre):
    routing = Routing(centre)
    missing = f"returns the queue “{routing.gold}”, which does not exist."

    Api(stack.node_urls["n1"], stack.token("admin")).force("DELETE", f"/queues/{routing.gold}")

    cause = f"It uses the decision table “Levels”, which {missing}"
    expect_alerts(
        centre, {"The decision table “Levels” is broken": f"It {missing}", "The flow “Welcome” is broken": cause}
    )
    assert broken_flows(centre.user("Rae", ["rulesAuthor"]).api)[routing.flow] == [cause]
    assert routing.flow not in broken_flows(other_centre.user("Olga", ["rulesAuthor"]).api)

    centre.queue("Gold")

    expect_alerts(centre, {})
    assert routing.flow not in broken_flows(centre.admin)


def test_an_alert_follows_its_cause_and_ends_with_its_document(centre):
    routing = Routing(centre)
    title = "The flow “Welcome” is broken"

    centre.admin.force("DELETE", f"/decision-tables/{routing.table}")
    expect_alerts(centre, {title: f"It uses the decision table “{routing.table}”, which does not exist."})

    centre.admin.delete(f"/web-deployments/{routing.widget}")
    centre.admin.force("DELETE", f"/queues/{routing.general}")
    causes = [f"It uses the queue “{routing.general}”", f"It uses the decision table “{routing.table}”"]
    expect_alerts(centre, {title: " ".join(f"{cause}, which does not exist." for cause in causes)})

    centre.admin.delete(f"/flows/{routing.flow}")
    expect_alerts(centre, {})


def test_a_flow_is_broken_when_its_table_no_longer_retains_the_version_that_it_names(centre):
    table = Table(centre.admin, centre.division)
    table.publish([["-", "Gold"]])
    decide = step("decide", "decisionTable", table=table.id, version=1, inputs={"amount": "1"}, saveAs="result")
    flow = publish_flow(centre, decide | {"noMatch": "done", "failure": "done"}, step("done", "end"))

    for number in range(49):
        table.publish([["-", f"Tier {number}"]])
    table.save([["-", "Last"]])
    assert list(would_break(centre.admin.request("POST", f"{table.path}/publish"))) == ["Welcome"]

    centre.admin.force("POST", f"{table.path}/publish")

    [cause] = until(lambda: broken_flows(centre.admin).get(flow), "the flow to be broken")
    assert "version 1" in cause.lower()


def test_a_mailbox_alerts_before_an_email_arrives_and_its_failure_is_a_plain_sentence(centre):
    queue = centre.queue()
    with Mail(centre, "Orders") as mail:
        mail.connect(queue)

        centre.admin.force("PUT", f"/queues/{queue}", changed(centre, "queues", queue, mediaTypes=WITHOUT_EMAIL))

        cause = "It sends emails to the queue “Support”, which does not accept them."
        expect_alerts(centre, {"The mailbox “Orders” is broken": cause})

        mail.deliver(mail.compose("zoe@example.com", "Where is my parcel?"))
        [fault] = until(lambda: mail.status()["faults"], "the mailbox's fault")
        assert fault["reason"] == f'The queue "{queue}" does not take email.'

        centre.queue()

        expect_alerts(centre, {})
        centre.conversations(queue, 1)


def test_a_deletion_in_the_applications_alerts_only_for_what_is_switched_on(centre):
    queue, response = centre.queue(), centre.standard_response("Bye", "Goodbye")
    centre.create("macros", "Close", division=centre.division, actions=[{"type": "reply", "response": response}])
    copilot = centre.create("copilots", "Helper", division=centre.division, queues=[queue], enabled=False)

    centre.admin.force("DELETE", f"/standard-responses/{response}")
    centre.admin.force("DELETE", f"/queues/{queue}")

    until(lambda: copilot in str(centre.admin.get("/broken-documents", kind="copilots")), "the copilot's mark")
    expect_alerts(
        centre, {"The macro “Close” is broken": f"It uses the standard response “{response}”, which does not exist."}
    )

    centre.standard_response("Bye", "Goodbye")
    expect_alerts(centre, {})


def test_a_broken_campaign_alerts_only_while_it_runs(centre, outbound, smsc):
    queue, contacts = centre.queue(), outbound.contact_list(types={"phone": "phone"})
    smsc.connect(centre.queue("Replies"))
    campaign = outbound.messaging(contacts, smsc, "Sale", queue=queue, alwaysRunning=True).start()
    centre.admin.force("DELETE", f"/queues/{queue}")
    expect_alerts(centre, {"The campaign “Reminders” is broken": f"It uses the queue “{queue}”, which does not exist."})

    campaign.stop()

    expect_alerts(centre, {})
    assert campaign.id in [each["id"] for each in centre.admin.get("/broken-documents", kind="campaigns")["items"]]
