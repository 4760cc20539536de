"""OP02, checks 8 to 10: contracts, the alarm for credentials, and the test panel."""

import json
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from support.action_flow import ActionFlow, open_alerts
from support.browser import assert_accessible
from support.crm import try_action
from support.json_server import Reply

CARDS = ["4111111111111111", "5500005555555559"]


def test_OP02_check_8_a_missing_required_field_is_a_contract_failure(centre, crm):
    crm.add_contact("Ada Lovelace", account="1")
    action = crm.find_action(outputs=[{"name": "name", "value": "body.contacts[0].name"}])
    flow = ActionFlow(centre, action, account="1")

    crm.fault = "missingField"
    assert not flow.succeeds()
    assert flow.statistics()["failures"] == {"contract": 1}
    assert "The output 'name' has no value" in flow.statistics()["lastFailure"]

    crm.fault = None
    assert flow.succeeds()


@pytest.mark.parametrize("authentication", ["header", "oauth"])
def test_OP02_check_9_revoked_credentials_raise_an_alarm(centre, crm, authentication):
    crm.connect(authentication=authentication)
    flow = ActionFlow(centre, crm.find_action())
    assert flow.succeeds() and open_alerts(centre) == []

    crm.fault = "revoked"
    assert not flow.succeeds()
    [alert] = open_alerts(centre)
    assert alert["title"] == f"The credentials of integration {crm.integration} were refused"
    assert (alert["severity"], alert["link"]) == ("critical", f"/automation/integrations/{crm.integration}")

    crm.fault = None
    assert flow.succeeds() and open_alerts(centre) == []


def test_OP02_check_10_the_test_panel_masks_secrets(centre, crm, people):
    crm.add_contact("Ada Lovelace", account="1001", cardNumber=CARDS[0])
    page = people.signed_in(centre.user("Admin", ["admin"]), f"/automation/actions/{crm.find_action()}")
    panel = page.get_by_role("region", name="Test")

    panel.get_by_label("account").fill("1001")
    with page.expect_response("**/test") as response:
        panel.get_by_role("button", name="Run test").click()

    for part, text in [
        ("Request", f"GET {crm.url}/api/contacts?account=1001"),
        ("Request", "x-api-key: ••••"),
        ("Response", '"name": "Ada Lovelace"'),
        ("Response", '"cardNumber": "••••"'),
        ("Outputs", 'name"Ada Lovelace"'),
    ]:
        expect(panel.get_by_role("group", name=part)).to_contain_text(text)
    assert crm.requests[0].headers["x-api-key"] == crm.secret
    assert crm.secret not in response.value.text() and CARDS[0] not in response.value.text()
    assert_accessible(page)


@pytest.mark.parametrize("authentication", ["header", "basic", "oauth"])
def test_OP02_check_10_echoed_secrets_are_masked(centre, crm, authentication):
    crm.connect(authentication=authentication)
    query = [{"name": "q", "value": "Word = '{{input.word}}'", "quoting": "soql"}]
    rest = {"method": "POST", "path": "/echo/{{input.word.upperAscii()}}", "query": query, "body": "{{input}}"}
    outputs = [{"name": "card", "sensitive": True, "required": False, "value": "body.people[0].number"}]
    action = crm.action(inputs=[{"name": "word", "sensitive": True}], rest=rest, outputs=outputs)
    cards = {"people": [{"number": int(card)} for card in CARDS], "note": f"Paid with {CARDS[1]}"}
    crm.replies = [Reply(cards), Reply(json.dumps(cards).encode()[:-1])]

    results = []
    for fault in [None, None, None, "revoked"]:
        crm.fault = fault
        results.append(try_action(centre, action, word='open "sesame" o\'clock'))

    assert results[0]["response"]["body"]["note"] == "Paid with ••••"
    assert results[2]["response"]["body"]["query"] == {"q": "Word = '••••'"}
    assert results[3]["failure"]["kind"] == "credentials"
    sent = [
        request.headers["authorization"].split()[1] for request in crm.requests if "authorization" in request.headers
    ]
    for secret in [crm.secret, quote(crm.secret, safe=""), "sesame", "SESAME", *CARDS, *sent]:
        assert secret not in json.dumps(results)
