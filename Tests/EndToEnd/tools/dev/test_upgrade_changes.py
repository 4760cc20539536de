"""What tandem-deploy names before an upgrade, from the responses that earlier releases gave."""

import io
import json
import re
from types import SimpleNamespace

import pytest

from support.processes import ROOT
from support.released import RELEASES


@pytest.fixture
def named(load):
    """Returns what the one change with these words affects. Keyword arguments replace the release's responses."""

    def named(words, release="f35ec9e", private=(), paths=None, **replaced):
        answers = json.loads((RELEASES / release / "answers.json").read_text()) | (paths or {})
        for name, value in replaced.items():
            answers["/" + name.replace("_", "-")] = {"items": value} if isinstance(value, list) else value
        settings = load("settings").Settings.read(lambda paths: [answers.get(path) for path in paths])
        found = [each for each in load("changes").in_settings(settings, private) if words in each.statement]
        assert len(found) <= 1
        return found[0].affected if found else []

    return named


def trunk(name, **fields):
    return {"id": name, "host": "sip.example.com", "transport": "tls", "srtp": True, "enabled": True, **fields}


def test_payments_are_named_on_each_unencrypted_peer_that_is_not_private(named):
    assert named("payments stop on trunks") == ["carrier", "tour-routed"]
    assert named("payments stop on trunks", private=["carrier"]) == ["tour-routed"]
    assert named("payments stop on calls from desk phones") == ["anna"]
    trunks = [trunk("safe"), trunk("udp", transport="udp"), trunk("off", srtp=False, enabled=False)]
    assert named("payments stop on trunks", trunks=trunks) == ["udp"]
    assert named("payments stop", payment_applications=[]) == []


@pytest.mark.parametrize(
    ("organization", "expected"),
    [({"country": "DE"}, ["e110 (110)"]), ({"country": "GB"}, ["e999 (999)"]), (None, ["e911 (911)", "e999 (999)"])],
)
def test_extensions_are_named_if_they_become_emergency_numbers_of_the_country(named, organization, expected):
    # The release's location has 112 already.
    numbers = [{"id": f"e{number}", "number": number} for number in ("110", "112", "911", "999", "1001")]
    assert named("emergency services", phone_numbers=numbers, organization=organization) == expected


def test_the_emergency_numbers_are_those_of_the_applications(load):
    table = (ROOT / "Sources/Apps/Phone/PhoneSetup/EmergencyNumbers+Table.swift").read_text()
    assert dict(re.findall(r"(?m)^ +([A-Z]{2}) (.*)$", table)) == load("emergency_table").EMERGENCY_NUMBERS


def test_the_default_call_limit_is_named_unless_a_limit_covers_everyone(named):
    assert named("default call limit") == []
    assert named("default call limit", call_limits=[{"divisions": ["shop"]}], trunks=[trunk("a")]) == ["a"]
    assert named("default call limit starts to apply:", "5f47f1c", trunks=[trunk("a")]) == ["a"]
    assert named("default call limit", "5f47f1c", trunks=[]) == []


def test_tls_trunks_are_named_if_their_server_was_not_verified(named):
    trunks = [
        trunk("direct"),
        trunk("proxied", proxy="edge.example.com"),
        trunk("verified", verifiesReturnPath=True),
        trunk("registered", registers=True),
        trunk("plain", transport="udp"),
    ]
    expected = ["direct (for sip.example.com)", "proxied (for edge.example.com)"]
    assert named("trusted certificate", trunks=trunks) == expected


@pytest.mark.parametrize(
    ("url", "currency", "rest", "expected"),
    [
        ("https://checkout-test.adyen.com/v71", "IDR", {}, "Adyen charged 100 times"),
        ("https://x-checkout-live.adyenpayments.com", "CVE", {}, "Adyen charged 100 times"),
        ("https://checkout-test.adyen.com/v71", "ISK", {}, "Adyen charged a hundredth of"),
        ("https://proxy.example", "CLP", {"charge": {"body": '"merchantAccount" "shopperInteraction"'}}, "Adyen"),
        ("https://api.checkout.com", "CLP", {}, "Checkout.com charged a hundredth of"),
        ("https://api.checkout.com", "IDR", {}, None),
        ("https://checkout-test.adyen.com/v71", "EUR", {}, None),
        ("https://checkout-test.adyen.com/v71", "IDR", {"decimals": 0}, None),
        ("https://notadyen.com", "IDR", {}, None),
    ],
)
def test_payment_applications_are_named_if_their_amounts_change(named, url, currency, rest, expected):
    application = {"id": "shop", "url": url, "currency": currency, "rest": {"charge": {}, **rest}}
    found = named("stated amount", payment_applications=[application])
    assert [each.startswith(f"shop ({expected}") for each in found] == ([True] if expected else [])


def test_only_a_speech_model_at_openai_is_named(named):
    urls = {"us": "https://api.openai.com/v1", "eu": "https://eu.api.openai.com/v1", "own": "http://127.0.0.1:8095/v1"}
    providers = [{"id": name, "url": url, "speechModel": "tts-1"} for name, url in urls.items()]
    providers.append({"id": "chat", "url": urls["us"], "chatModel": "gpt-4o"})
    assert named("OpenAI", model_providers=providers) == ["us (tts-1)", "eu (tts-1)"]


def test_campaigns_are_named_with_the_rules_that_they_did_not_obey(named):
    lists = named("further do-not-contact lists")
    assert lists[:3] == ["kept-kept (kept-kept, register)", "renewals (register)", "shop-gear-check (register)"]
    # Email campaigns and those with callable times keep their hours.
    assert named("09:00 to 20:00") == ["renewals", "tour-reminders"]
    assert named("answering machines") == ["shop-spring-sale"]
    assert named("single messages") == ["register", "shop-opt-outs"]
    assert named("providers of these") == ["register"]
    assert named("seven days") == ["east", "kept-kept"]


def test_masking_is_named_only_where_it_starts(named):
    assert named("masked") == []
    assert named("masked", "5f47f1c") == ["the organization"]
    assert named("masked", card_masking={"enabled": False}, organization={"cardNumbers": "keep"}) == []


TELL = {"id": "tell", "type": "say", "text": "Hello {{customer.name}}, of {{customer.attributes.city}}"}
AGENT = {"id": "agent", "type": "transfer", "queue": "sales"}
PIN = {"id": "pin", "type": "authenticate", "verifyAction": "check", "unidentified": "agent"}
IDENTIFY = {"id": "who", "type": "identify", "phone": "{{number}}", "failure": "agent"}


@pytest.mark.parametrize(
    ("steps", "is_named"),
    [
        ([TELL, AGENT], True),
        ([PIN, TELL, AGENT], False),
        ([{**PIN, "verifyAction": None}, TELL, AGENT], True),
        ([{**PIN, "unverified": "tell"}, TELL, AGENT], True),
        ([IDENTIFY, TELL, AGENT], True),
        ([{**IDENTIFY, "verified": True}, TELL, AGENT], False),
        ([{"id": "menu", "type": "menu", "options": [{"next": "tell"}, {}]}, PIN, TELL, AGENT], True),
        ([{**AGENT, "note": "Ignores customer.name"}], False),
    ],
)
def test_a_flow_is_named_if_a_path_reads_the_customer_before_a_proof(named, steps, is_named):
    flows = [{"id": "hello", "publishedVersion": 2}, {"id": "draft"}]
    found = named("before a proof", flows=flows, paths={"/flows/hello/versions/2": {"document": {"steps": steps}}})
    assert found == ["hello (customer.attributes, customer.name)"] * is_named


def test_lookups_consents_and_pins_are_named_where_they_need_a_proof_or_encryption(named):
    steps = [
        {"id": "order", "type": "dataAction", "inputs": {"order": "{{number}}"}, "saveAs": "order"},
        {"id": "find", "type": "dataAction", "inputs": {"key": "{{customer.phone}}"}, "saveAs": "crm"},
        {"id": "revoke", "type": "consent", "action": "revoke"},
        {"id": "grant", "type": "consent"},
        {"id": "pin", "type": "ask", "sensitive": True},
    ]
    paths = {"/flows/hello/versions/2": {"document": {"steps": steps}}}
    given = {"flows": [{"id": "hello", "publishedVersion": 2}], "paths": paths, "desk_phones": []}
    trunks = [trunk("safe"), trunk("udp", transport="udp"), trunk("vpn", transport="udp")]

    assert named("these data actions", **given) == ["hello (find)"]
    assert named("record a consent", **given) == ["hello (grant)"]
    assert named("no PIN", trunks=trunks, private=["vpn"], **given) == ["udp"]
    assert named("no PIN", trunks=trunks, flows=[], bots=[]) == []


def test_an_action_map_is_named_if_it_routes_by_the_customer(named):
    def routed(field):
        return {"id": field, "action": "chat", "routes": [{"conditions": [{"field": field}]}]}

    assert named("action maps", action_maps=[routed("customer.segment"), routed("page")]) == ["customer.segment"]


def test_scripts_and_bots_are_named_if_they_read_the_customer_or_start_tasks(named):
    assert named("agent scripts") == ["order-help"]
    secret = {"id": "asks", "intents": [{"slots": [{"sensitive": True}]}]}
    assert named("no PIN", bots=[secret], flows=[], desk_phones=[]) == ["carrier", "tour-routed"]
    steps = [{"id": name, "type": "bot", "bot": name, "tasks": [{"next": "x"}]} for name in ("asks", "chosen")]
    given = {
        "flows": [{"id": "a", "publishedVersion": 1}],
        "paths": {"/flows/a/versions/1": {"document": {"steps": steps}}},
    }
    assert named("confirmation", bots=[secret, {"id": "chosen", "confirms": False}, {"id": "idle"}], **given) == [
        "asks"
    ]


def test_an_installation_without_documents_has_no_changes(load):
    settings = load("settings").Settings({"/card-masking": {"enabled": True}})
    assert load("changes").in_settings(settings) == []


@pytest.mark.parametrize(
    ("typed", "is_accepted", "refusal"),
    [
        (None, False, "add --yes"),
        (None, True, None),
        ("y\n", False, None),
        ("\n", False, "Nothing"),
        ("", False, "Nothing"),
    ],
)
def test_an_upgrade_needs_a_yes(load, monkeypatch, capsys, typed, is_accepted, refusal):
    # Without a terminal, even a piped answer does not count.
    stdin = SimpleNamespace(
        isatty=lambda: typed is not None, readline=io.StringIO("y\n" if typed is None else typed).readline
    )
    monkeypatch.setattr("sys.stdin", stdin)
    changes = load("settings").change("Payments stop.", ["a\x1b[2J", *map(str, range(60))], "Encrypt.")
    if refusal:
        with pytest.raises(load("system").Failure, match=refusal):
            load("changes").confirm(changes, is_accepted)
    else:
        load("changes").confirm(changes, is_accepted)
    output = capsys.readouterr().out
    assert "* Payments stop.\n    - a?[2J\n" in output and "    - and 11 more\n  Encrypt.\n" in output
