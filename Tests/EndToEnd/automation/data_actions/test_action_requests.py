"""REST and GraphQL requests: escaping, contracts, limits and retries."""

import pytest

from support.api import pointers, refused
from support.crm import try_action
from support.json_server import Reply

AWKWARD = "a/../b?c=d&e#f \"g\" \\ 'ü' {{1}}"


@pytest.mark.parametrize("graphql", [False, True])
def test_a_search_maps_the_response_to_outputs(centre, crm, graphql):
    ada = crm.add_contact("Ada Lovelace", phone="+447700900001", level="Gold", skills=["french"])
    action = crm.find_action(graphql=graphql)

    found = try_action(centre, action, phone=ada["phone"])["values"]
    assert [found[key] for key in ("count", "name", "level", "skills")] == [1, "Ada Lovelace", "Gold", ["french"]]
    missed = try_action(centre, action, account=7)["values"]
    assert (missed["count"], missed["name"]) == (0, None)


def test_values_stay_data(centre, crm):
    text = [{"name": "x-text", "value": "{{input.text}}"}]
    body = '{"inside": "<{{input.text}}>", "count": {{input.count}} }'
    inputs = [{"name": "text"}, {"name": "count", "type": "integer", "required": False}]
    rest = {"method": "PATCH", "path": "/echo/{{input.text}}", "query": text, "headers": text}

    action = crm.action(inputs=inputs, rest=rest | {"body": body})
    assert "failure" not in try_action(centre, action, text=AWKWARD, count="12")
    sent = crm.requests.pop()
    assert (sent.method, sent.path.count("/"), sent.query) == ("PATCH", 3, {"x-text": AWKWARD})
    assert sent.json == {"inside": f"<{AWKWARD}>", "count": 12}

    try_action(centre, crm.action(inputs=inputs, rest=rest | {"form": text}), text=AWKWARD)
    assert crm.requests.pop().form == {"x-text": AWKWARD}

    texts = ["..", "a\r\nX-Other: 1", " ", "\0", "x" * 70_000]
    for bad in [*({"text": text} for text in texts), {"text": "a", "count": "many"}, {"text": "a", "other": 1}]:
        assert try_action(centre, action, **bad)["failure"]["kind"] == "invalidInput"
    assert crm.requests == []


def test_quoting_depends_on_the_place_in_the_query(centre, crm):
    def sent(template, value):
        query = [{"name": "q", "value": template.replace("?", "{{input.values[0]}}"), "quoting": "soql"}]
        action = crm.action(inputs=[{"name": "values", "type": "list"}], rest={"path": "/echo", "query": query})
        return None if "failure" in try_action(centre, action, values=[value]) else crm.requests[-1].query["q"]

    assert sent("A LIKE '?%' OR B = 'it\\'s ?'", "5%_'") == r"A LIKE '5\%\_\'%' OR B = 'it\'s 5%_\''"
    assert sent("A IN ?", ["x'", 2]) == r"A IN ('x\'',2)"
    assert sent("A > ?", "2026-01-31") == "A > 2026-01-31"
    assert sent("A = ?", "1 OR B = 2") is None
    assert sent("A = '?'", None) is None


@pytest.mark.parametrize(
    ("fault", "kind"),
    [("slow", "timeout"), ("drip", "timeout"), ("huge", "invalidResponse"), ("malformed", "invalidResponse")],
)
def test_a_response_that_never_ends_or_is_malformed_fails(centre, crm, fault, kind):
    action = crm.find_action(timeoutSeconds=0.2 if kind == "timeout" else 20, retries=3)
    crm.fault = fault

    result = try_action(centre, action, account="1")

    assert (result["failure"]["kind"], result["attempts"]) == (kind, 1)


def test_statuses_and_graphql_errors(centre, crm):
    outputs = [{"name": "found", "type": "boolean", "value": "status == 200"}]
    action = crm.action(rest={"path": "/none", "acceptedStatuses": [404]}, outputs=outputs)
    assert try_action(centre, action)["values"] == {"found": False}

    crm.replies = [Reply({}, 302, {"Location": f"{crm.url}/api/contacts"})]
    assert "redirected" in try_action(centre, action)["failure"]["message"]
    assert crm.requests[-1].path == "/api/none"

    action = crm.action(graphql={"path": "/graphql", "query": "{ unknown }"})
    assert try_action(centre, action)["failure"]["message"] == "The GraphQL response has errors."


def test_only_safe_actions_are_repeated(centre, crm):
    crm.replies = [Reply({}, 503)]
    result = try_action(centre, crm.find_action(), account="1")
    assert (result["attempts"], result["values"]["count"]) == (2, 0)

    mutation = crm.action(graphql={"path": "/graphql", "query": "mutation { close }"})
    case = {"contactId": "c1", "subject": "Torn"}
    # The search has left a connection open, on which a lost response must not cause a second request.
    for fault, action, inputs in [("hangUp", crm.case_action(retries=3), case), ("error", mutation, {})]:
        crm.fault = fault
        crm.requests.clear()
        assert try_action(centre, action, **inputs)["failure"]["mayHaveRun"]
        assert len(crm.requests) == 1


def test_a_repeated_test_request_runs_once(centre, crm):
    path, body = f"/data-actions/{crm.case_action()}/test", {"inputs": {"contactId": "c1", "subject": "Torn"}}

    first, second = (centre.admin.call("POST", path, body, headers={"Idempotency-Key": "one"}) for _ in range(2))

    assert first == second and len(crm.cases) == 1


def test_all_mistakes_are_reported_with_their_place(centre, crm):
    document = {
        "name": "Wrong",
        "integration": crm.integration,
        "inputs": [{"name": "pin", "sensitive": True}, {"name": "a b"}],
        "rest": {"path": ".example", "headers": [{"name": "Host", "value": "{{input.none}}"}], "body": "{{1 +}}"},
        "outputs": [{"name": "a", "value": "1 +\n  output.b"}, {"name": "b", "value": "input.pin"}],
    }

    response = centre.admin.request("PUT", f"/data-actions/{centre.id('wrong')}", document)

    assert pointers(response) == [
        *["/inputs/1/name", "/integration", "/outputs/0/value", "/outputs/1/value", "/rest/body"],
        *["/rest/headers/0/name", "/rest/headers/0/value", "/rest/method", "/rest/path"],
    ]
    assert "At line 2, column 3: there is no earlier output 'b'" in response.text


def test_a_request_that_would_be_malformed_or_unescaped_is_not_saved(centre, crm):
    document = {"name": "Wrong", "division": centre.division, "integration": crm.integration, "inputs": [{"name": "a"}]}

    for rest, pointer in [
        ({"path": "/a b"}, "/rest/path"),
        ({"path": "/contacts('{{input.a}}')"}, "/rest/path"),
        ({"query": [{"name": "q", "value": "Name = '{{input.a}}'"}]}, "/rest/query/0/quoting"),
        ({"path": "/contacts(%27{{input.a}}%27)"}, "/rest/path"),
        ({"query": [{"name": "q", "value": "Phone = '+{{input.a}}'"}]}, "/rest/query/0/quoting"),
        ({"query": [{"name": "q", "value": 'email:"{{input.a}}"'}]}, "/rest/query/0/quoting"),
        ({"query": [{"name": "q", "value": "Age = {{input.a}}"}]}, "/rest/query/0/quoting"),
        ({"query": [{"name": "q", "value": "Age IN ({{input.a}})"}]}, "/rest/query/0/quoting"),
        ({"query": [{"name": "$filter", "value": "age eq {{input.a}}"}]}, "/rest/query/0/quoting"),
        ({"path": "/contacts?$filter=age%20eq%20{{input.a}}"}, "/rest/path"),
        ({"method": "POST", "body": '{"a": {{input.a}},}'}, "/rest/body"),
    ]:
        assert pointers(centre.admin.request("PUT", "/data-actions/wrong", document | {"rest": rest})) == [pointer]


def test_an_author_cannot_use_another_divisions_credentials(centre, crm, other_centre):
    role = other_centre.create("roles", "Author", permissions=["dataActions.read", "dataActions.manage"])
    author = other_centre.user("Author", [role]).api
    path = f"/data-actions/{crm.find_action()}"
    document = centre.admin.get(path)

    refused(author.request("POST", f"{path}/test", {}), 404)
    refused(author.request("POST", f"{path}/test", {"action": document}), 404)
    moved = {"action": document | {"division": other_centre.division}}
    assert pointers(author.request("POST", f"{path}/test", moved)) == ["/action/integration"]
    assert crm.requests == []
