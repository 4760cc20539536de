"""A change that breaks something is refused. A forced one names what it broke."""

import pytest

from support.api import FORCE, pointers, refused
from support.change_history import entries
from support.decision_tables import ATTRIBUTES, Table
from support.flow_runs import new_phone, publish, publish_flow, step
from support.providers.mail import Mail
from support.references import WITHOUT_EMAIL, Routing, changed, strictly, would_break
from support.tandemctl import Tandemctl
from support.triggers import create_trigger, item_flow
from support.waiting import until


def apply(centre, *entries, **options):
    return strictly(centre.admin, "POST", "/app-configuration/apply", {"entries": entries, **options})


def test_a_strict_deletion_is_refused_on_single_routes_and_in_batches(centre):
    routing = Routing(centre)
    cases = {
        ("decision-tables", routing.table): {"Welcome": ["It uses the decision table “Levels”."]},
        ("queues", routing.gold): {"Levels": ["It returns the queue “Gold”."]},
        ("flows", routing.flow): {"Shop": ["It uses the flow “Welcome”."]},
    }

    for (kind, id), expected in cases.items():
        assert would_break(strictly(centre.admin, "DELETE", f"/{kind}/{id}")) == expected
        assert would_break(apply(centre, {"kind": kind, "id": id, "delete": True})) == expected
        assert centre.admin.get(f"/{kind}/{id}")["id"] == id

    everything = [
        {"kind": kind, "id": id, "delete": True} for kind, id in [*cases, ("web-deployments", routing.widget)]
    ]
    assert apply(centre, *everything).json()["applied"]


def test_a_queue_is_not_deleted_under_its_widget(centre):
    queue = centre.queue()
    widget = centre.deployment(queue)

    response = centre.admin.request("DELETE", f"/queues/{queue}")

    assert would_break(response) == {"Shop": ["It uses the queue “Support”."]}
    assert "Tandem-References: force" in response.json()["detail"]
    centre.visitor(widget).say("Hello")
    centre.conversations(queue, 1)


@pytest.mark.parametrize("path", ["/configuration/apply", "/app-configuration/apply"])
def test_a_batch_breaks_something_only_with_force(centre, path):
    routing = Routing(centre)
    edit = {"entries": [{"kind": "queues", "id": routing.general, "document": {"mediaTypes": ["voice"]}}]}
    deletion = {"entries": [{"kind": "queues", "id": routing.gold, "delete": True}]}

    assert list(would_break(centre.admin.request("POST", path, edit))) == ["Shop"]
    assert list(would_break(centre.admin.request("POST", path, deletion))) == ["Levels"]
    assert "chat" in centre.admin.get(f"/queues/{routing.general}")["mediaTypes"]
    assert centre.admin.get(f"/queues/{routing.gold}")["name"] == "Gold"

    assert centre.admin.force("POST", path, edit)["applied"]
    assert centre.admin.post(path, deletion | {"force": True})["applied"]


def test_an_earlier_version_that_would_break_something_is_restored_only_with_force(centre):
    queue = centre.queue(mediaTypes=["voice"])
    centre.deployment(centre.queue(mediaTypes=["voice", "chat"]))
    path = f"/history/{until(lambda: entries(centre.admin, 'queues', queue)[1:], 'the history')[-1]['id']}/restore"

    assert list(would_break(centre.admin.request("POST", path, {"state": "after"}))) == ["Shop"]

    assert centre.admin.force("POST", path, {"state": "after"})["applied"]
    assert centre.admin.get(f"/queues/{queue}")["mediaTypes"] == ["voice"]


def test_a_broken_document_stays_editable_but_gets_no_further_fault(centre):
    routing = Routing(centre)
    centre.admin.force("DELETE", f"/queues/{routing.general}")
    widget, flow = f"/web-deployments/{routing.widget}", f"/flows/{routing.flow}"

    centre.admin.put(widget, centre.admin.get(widget) | {"name": "Store"})
    centre.admin.put(flow, centre.admin.get(f"{flow}/draft") | {"name": "Hello"})
    assert centre.admin.post(f"{flow}/publish", {})["publishedVersion"] == 2

    elsewhere = centre.admin.get(widget) | {"topics": [{"id": "help", "label": "Help", "queue": "nowhere"}]}
    assert pointers(centre.admin.request("PUT", widget, elsewhere)) == ["/topics/0/queue"]


def test_the_holder_of_a_deleted_role_stays_editable(centre):
    role = centre.create("roles", "Temporary")
    path = f"/users/{centre.user('Ann', [role]).id}"
    centre.admin.delete(f"/roles/{role}")
    user = {"username": centre.id("Ann"), "name": "Ann", "roles": [role], "divisions": [centre.division]}

    assert centre.admin.put(path, user | {"disabled": True})["disabled"]
    assert pointers(centre.admin.request("PUT", path, user | {"roles": [role, "unknown"]})) == ["/roles/1"]
    assert centre.admin.force("PUT", f"{path}-copy", user | {"username": centre.id("Copy")})["roles"] == [role]


def test_a_trigger_whose_flow_has_lost_an_input_stays_editable_and_can_be_copied_with_force(centre):
    flow = item_flow(centre, inputs=["note"])
    path = f"/triggers/{create_trigger(centre, 'created', flow=flow, inputs={'note': 'New'})}"
    centre.admin.put(f"/flows/{flow}", centre.admin.get(f"/flows/{flow}/draft") | {"inputs": []})
    assert list(would_break(centre.admin.request("POST", f"/flows/{flow}/publish", {}))) == ["Sync"]
    centre.admin.force("POST", f"/flows/{flow}/publish", {})
    paused = centre.admin.get(path) | {"enabled": False, "id": None}

    assert not centre.admin.put(path, paused)["enabled"]
    assert pointers(centre.admin.request("PUT", f"{path}-copy", paused)) == ["/inputs/note"]
    assert centre.admin.force("PUT", f"{path}-copy", paused)["inputs"] == {"note": "New"}


def test_force_gives_no_use_of_another_division(centre, other_centre):
    role = centre.create("roles", "Widgets", permissions=["deployments.manage"])
    ada, foreign = centre.user("Ada", ["rulesAuthor", role]).api, other_centre.queue()
    path = f"/web-deployments/{centre.deployment(centre.queue())}"
    widget = ada.get(path) | {"topics": [{"id": "help", "label": "Help", "queue": foreign}]}
    flow = f"/flows/{centre.id('Out')}"
    ada.put(flow, {"name": "Out", "division": centre.division, "steps": [step("agent", "transfer", queue=foreign)]})

    assert pointers(ada.request("PUT", path, widget, headers=FORCE)) == ["/topics/0/queue"]
    assert pointers(ada.request("POST", f"{flow}/publish", {}, headers=FORCE)) == ["/steps/0/queue"]


def test_a_table_keeps_the_type_of_an_output_with_which_a_flow_computes(centre):
    table = Table(centre.admin, centre.division)
    table.publish([["-", "Gold"]])
    decide = step("decide", "decisionTable", table=table.id, inputs={"amount": "1"}, saveAs="result")
    say = step("say", "say", text="{{result.tier.trim()}}")
    publish_flow(centre, decide | {"noMatch": "done", "failure": "done"}, say, step("done", "end"))
    table.publish_schema([each | {"type": "integer"} if each["name"] == "tier" else each for each in ATTRIBUTES])
    table.save([["-", "1"]])

    assert list(would_break(centre.admin.request("POST", f"{table.path}/publish"))) == ["Welcome"]


def test_a_forced_deletion_names_what_it_broke(centre):
    routing = Routing(centre)

    response = centre.admin.request("DELETE", f"/decision-tables/{routing.table}", headers=FORCE)

    assert response.status_code == 204
    assert (response.headers["Tandem-Broken"], response.headers["Tandem-Broken-Count"]) == (
        f"flows/{routing.flow}",
        "1",
    )
    assert "Tandem-Broken-Count" not in centre.admin.request("DELETE", f"/queues/{routing.gold}").headers
    for headers in ({}, FORCE):
        response = centre.admin.request("DELETE", f"/flows/{routing.flow}", headers=headers)
        assert "in use by" in refused(response, 409, "conflict")["detail"]


def test_tandemctl_breaks_something_only_with_force_and_prints_it(stack, centre, tmp_path):
    routing = Routing(centre)
    tandemctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))
    only_email = f"queues: [{{id: {routing.gold}, mediaTypes: [email]}}]"
    assert "would break the chat widget “Shop”" in tandemctl.apply(only_email, status=1)
    assert "--force" in tandemctl("delete", "queues", routing.gold, status=1)

    result = tandemctl.run("delete", "--force", "queues", routing.gold)

    assert "the decision table “Levels” still uses it" in result.stderr
    assert centre.admin.request("GET", f"/queues/{routing.gold}").status_code == 404


def test_tandemctl_breaks_nothing_with_the_strict_flag(stack, centre, tmp_path):
    routing = Routing(centre)
    tandemctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))
    only_email = f"queues: [{{id: {routing.gold}, mediaTypes: [email]}}]"

    assert "would break" in tandemctl.run("delete", "--strict", "queues", routing.gold, status=1).stderr
    assert "would break" in tandemctl.run("apply", "--strict", "-f", "-", stdin=only_email, status=1).stderr
    on_node = Tandemctl(tmp_path, stack.node_urls["n1"], stack.token("admin"))
    assert "tandem-apps" in on_node.run("delete", "--strict", "queues", routing.gold, status=1).stderr
    assert "chat" in centre.admin.get(f"/queues/{routing.gold}")["mediaTypes"]
    tandemctl.run("delete", "--strict", "queues", centre.queue("Unused"))


def test_the_openapi_document_has_the_headers(centre):
    paths = centre.admin.get("/openapi.json")["paths"]

    def is_strict(method, path):
        return "Tandem-References" in [each.get("name") for each in paths[f"/api/v1{path}"][method]["parameters"]]

    assert is_strict("put", "/queues/{id}") and is_strict("post", "/flows/{id}/publish")
    assert is_strict("post", "/app-configuration/apply") and not is_strict("get", "/queues/{id}")
    assert "Tandem-Broken" in paths["/api/v1/decision-tables/{id}"]["delete"]["responses"]["204"]["headers"]


def test_a_queue_keeps_the_type_of_work_that_a_mailbox_sends(centre):
    queue = centre.queue()
    with Mail(centre, "Orders") as mail:
        mail.connect(queue)
        expected = {"Orders": ["It sends emails to the queue “Support”, which does not accept them."]}
        entry = {"kind": "queues", "id": queue, "document": {"mediaTypes": WITHOUT_EMAIL}}
        body = {"name": "Support", "division": centre.division, "mediaTypes": WITHOUT_EMAIL}

        assert would_break(apply(centre, entry, dryRun=True)) == expected
        response = strictly(centre.admin, "PUT", f"/queues/{queue}", body)
        assert would_break(response) == expected
        assert response.json()["detail"].startswith("This would break the mailbox “Orders”. It sends emails")
        assert "email" in centre.admin.get(f"/queues/{queue}")["mediaTypes"]

        # A fault that is there already prevents no other change.
        centre.admin.force("PUT", f"/queues/{queue}", body)
        assert strictly(centre.admin, "PUT", f"/queues/{queue}", body | {"mediaTypes": ["chat"]}).status_code == 200


def test_work_is_followed_through_flows_tables_and_service_lines(centre):
    routing = Routing(centre)
    line = centre.create("service-lines", "Hotline", division=centre.division, queue=routing.gold)
    centre.create("phone-numbers", "Main", division=centre.division, number=new_phone(), serviceLine=line)

    broken = would_break(apply(centre, {"kind": "queues", "id": routing.gold, "document": {"mediaTypes": ["email"]}}))

    assert broken == {
        "Shop": ["It sends chats through the flow “Welcome” to the queue “Gold”, which does not accept them."],
        "Main": ["It sends calls through the service line “Hotline” to the queue “Gold”, which does not accept them."],
    }


def test_a_flow_is_not_published_with_a_queue_that_refuses_its_widget(centre):
    routing, calls = Routing(centre), centre.queue("Calls", mediaTypes=["voice"])
    centre.create("flows", "Welcome", division=centre.division, steps=[step("agent", "transfer", queue=calls)])

    assert list(would_break(strictly(centre.admin, "POST", f"/flows/{routing.flow}/publish", {}))) == ["Shop"]
    assert centre.admin.get(f"/flows/{routing.flow}")["publishedVersion"] == 1


def test_a_flow_that_routes_by_type_may_use_queues_of_one_type(centre):
    chats, calls = centre.queue("Chats"), centre.queue("Calls")
    flow = publish_flow(
        centre,
        step("type", "branch", cases=[{"when": "conversation.mediaType == 'voice'", "next": "calls"}]),
        step("chats", "transfer", queue=chats),
        step("calls", "transfer", queue=calls),
    )
    centre.deployment(chats, flow=flow)

    assert apply(centre, {"kind": "queues", "id": calls, "document": {"mediaTypes": ["voice"]}}).json()["applied"]


def test_a_queue_stays_in_the_division_of_its_users(centre, other_centre):
    routing = Routing(centre)

    broken = would_break(
        apply(centre, {"kind": "queues", "id": routing.general, "document": {"division": other_centre.division}})
    )

    cause = f"It uses the queue “{routing.general}”, which belongs to another division."
    assert broken == {"Welcome": [cause], "Shop": [cause]}


@pytest.mark.parametrize("action", ["publish", "rollback"])
def test_a_table_keeps_the_outputs_that_a_flow_reads(centre, action):
    routing = Routing(centre)
    path = f"/decision-tables/{routing.table}"
    whole = centre.admin.get(f"{path}/draft")
    centre.admin.put(path, whole | {"outputs": whole["outputs"][:1], "rows": [{"when": ["-"], "then": [routing.gold]}]})
    if action == "rollback":
        centre.admin.force("POST", f"{path}/publish", {})
        centre.admin.post(f"{path}/rollback", {"version": 1})

    body = {"version": 2} if action == "rollback" else {}
    [cause] = would_break(strictly(centre.admin, "POST", f"{path}/{action}", body))["Welcome"]

    assert cause.startswith("In the step “chosen”") and "priority" in cause


def test_a_subflow_gets_no_input_that_its_caller_lacks(centre):
    subflow = publish_flow(centre, step("end", "end"), name="Greeting", inputs=["name"])
    publish_flow(centre, step("call", "callFlow", flow=subflow, inputs={"name": "Ann"}), step("end", "end"))
    centre.create("flows", "Greeting", division=centre.division, steps=[step("end", "end")])

    [cause] = would_break(strictly(centre.admin, "POST", f"/flows/{subflow}/publish", {}))["Welcome"]

    assert 'has no input "name"' in cause


def test_an_edit_in_the_applications_is_undone_if_it_breaks_a_user(centre, other_centre):
    response = centre.standard_response("Bye", "Goodbye")
    centre.create("macros", "Close", division=centre.division, actions=[{"type": "reply", "response": response}])
    path = f"/standard-responses/{response}"
    moved = changed(centre, "standard-responses", response, division=other_centre.division)

    assert list(would_break(strictly(centre.admin, "PUT", path, moved))) == ["Close"]
    assert centre.admin.get(path)["division"] == centre.division

    saved = strictly(centre.admin, "PUT", path, changed(centre, "standard-responses", response, text="See you"))
    assert saved.headers["ETag"] == centre.admin.request("GET", path).headers["ETag"]
    assert centre.admin.get(path)["text"] == "See you"


def test_nothing_keeps_a_user_from_leaving(centre):
    ann, ben = centre.user("Ann", ["agent"]), centre.user("Ben", ["agent"])
    centre.create("ring-groups", "Desk", division=centre.division, members=[ann.id, ben.id])

    report = apply(centre, {"kind": "users", "id": ann.id, "delete": True}).json()

    assert report["applied"]
    assert {"pointer": "", "detail": "the ring group “Desk” still uses it"} in report["items"][0]["warnings"]


def test_a_text_output_named_queue_counts_as_a_queue(centre):
    queue = centre.queue()
    attributes = [{"name": name, "type": "string"} for name in ("level", "queue")]
    schema = publish(centre, "rules-schemas", "Plain", attributes=attributes)
    columns = {"inputs": [{"attribute": "level"}], "outputs": [{"attribute": "queue", "default": queue}]}
    publish(centre, "decision-tables", "Plain", schema=schema, rows=[], **columns)

    assert list(would_break(strictly(centre.admin, "DELETE", f"/queues/{queue}"))) == ["Plain"]


def test_an_unknown_value_of_the_header_is_refused(centre):
    queue = centre.queue()

    response = centre.admin.request("DELETE", f"/queues/{queue}", headers={"Tandem-References": "stirct"})

    assert "must be force, strict or absent" in refused(response, 400)["detail"]
    assert centre.admin.get(f"/queues/{queue}")["name"] == "Support"


def test_a_shared_widget_is_named_for_the_type_that_its_queue_loses(centre):
    queue = centre.queue()
    centre.deployment(queue, division=None)

    broken = would_break(apply(centre, {"kind": "queues", "id": queue, "document": {"mediaTypes": ["voice"]}}))

    assert broken == {"Shop": [f"It sends chats to the queue “{queue}”, which does not accept them."]}


def test_a_contact_list_and_a_queue_keep_what_a_campaign_needs(centre):
    queue, columns = centre.queue(), [{"name": "phone", "type": "phone"}, {"name": "due", "type": "number"}]
    people = centre.create("contact-lists", "People", division=centre.division, country="DE", columns=columns)
    dialing = {"mode": "preview", "callerId": "+49301234567"}
    fields = {"list": people, "queue": queue, "dialing": dialing, "sort": [{"column": "due"}]}
    centre.create("campaigns", "Renewals", division=centre.division, **fields)

    without_calls = apply(centre, {"kind": "queues", "id": queue, "document": {"mediaTypes": ["chat"]}})
    without_column = changed(centre, "contact-lists", people, columns=columns[:1])

    assert would_break(without_calls) == {
        "Renewals": ["It sends calls to the queue “Support”, which does not accept them."]
    }
    assert list(would_break(strictly(centre.admin, "PUT", f"/contact-lists/{people}", without_column))) == ["Renewals"]


def test_a_table_keeps_every_item_of_a_list_of_skills(centre):
    skills = [centre.skill(name) for name in ("French", "German", "Dutch")]
    attributes = [{"name": "level", "type": "string"}, {"name": "needs", "type": "list", "itemType": "skill"}]
    schema = publish(centre, "rules-schemas", "Needs", attributes=attributes)
    rows = [{"when": [skills[2]], "then": [f'{skills[0]}, "{skills[1]}"']}, {"when": ["-"], "then": ["[]"]}]
    columns = {"inputs": [{"attribute": "level"}], "outputs": [{"attribute": "needs"}]}
    publish(centre, "decision-tables", "Needs", schema=schema, rows=rows, **columns)

    assert [strictly(centre.admin, "DELETE", f"/skills/{id}").status_code for id in skills] == [409, 409, 204]
