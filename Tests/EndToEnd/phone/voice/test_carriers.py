"""The trunk presets and the test call, through Kamailio and a NAT router."""

import socket
import ssl
import subprocess

import pytest

from support.api import pointers
from support.calls import require_asterisk
from support.telephony import tones
from support.telephony.kamailio import ADDRESSES, PASSWORD, PROFILES, Carriers
from support.telephony.network import can_make_namespaces
from support.telephony.tones import Tone
from support.waiting import TIMEOUT_SECONDS, until, until_equal

HOSTS = {"twilio": {"host": "centre.pstn.twilio.com"}, "telnyx": {}, "registering": {"host": "carrier.test"}}
CHECKS = ["outgoingCall", "incomingCall", "audioToCalled", "audioToCaller", "keys", "hangUp"]
ABROAD = "+33199001234"


@pytest.fixture(scope="module")
def carriers(site):
    """`site` serves later modules too, so it must start outside the namespaces."""
    require_asterisk()
    if not can_make_namespaces():
        pytest.skip("Network namespaces need the rights of root")
    with Carriers() as carriers:
        carriers.stack.admin.put("/organization", {"country": "DE"})
        yield carriers


@pytest.fixture(scope="module")
def stack(carriers):
    return carriers.stack


class Line:
    """A number that leads to a queue, and the trunk of its carrier."""

    def __init__(self, calls):
        self.calls, self.admin = calls, calls.centre.admin
        self.queue = calls.queue()
        self.number = calls.number(queue=self.queue)
        self.trunk = calls.centre.id("Carrier")
        self.settings = None

    def connect(self, profile, state="online", **fields):
        """Creates the trunk from a preset and the fields that the preset requires."""
        presets = {preset["id"]: preset for preset in self.admin.get("/telephony/trunk-presets")["items"]}
        account = HOSTS[profile] | {
            "username": self.calls.centre.division,
            "password": PASSWORD,
            "callerId": self.number,
        }
        assert set(account) == set(presets[profile]["required"])
        self.settings = presets[profile]["settings"] | account | fields
        # Without health checks, only an accepted registration makes a trunk online.
        self.calls.centre.create("trunks", "Carrier", **self.settings, checksHealth=not self.settings["registers"])
        self.calls.wait_until_loaded("trunks", self.trunk)
        until_equal(lambda: self.health()["state"], state)

    def allow(self, number):
        plan = self.calls.centre.create("number-plans", "Outside", pattern="\\" + number)
        fields = {"plans": [plan], "trunks": [self.trunk]}
        self.calls.centre.create("outbound-routes", "Outside", **fields)

    def health(self):
        return self.calls.health("trunks", self.trunk)

    def start_test(self, number):
        return self.admin.post("/telephony/test-calls", {"trunk": self.trunk, "number": number})

    def result(self, test):
        def ended():
            report = self.admin.get(f"/telephony/test-calls/{test['id']}")
            return report["state"] != "running" and report

        return until(ended, "the test call to end", 2 * TIMEOUT_SECONDS)

    def expect_passed(self, test, checks=CHECKS):
        """Returns the SIP messages as one text."""
        report = self.result(test)
        exchange = "\n\n".join(message["text"] for message in report["messages"])
        assert report["checks"] == [{"name": name, "result": "passed"} for name in checks], exchange
        assert report["state"] == "passed"
        return exchange


@pytest.fixture
def line(carriers, calls, centre):
    """The next test uses the same carriers, so the trunk is disabled afterwards."""
    line = Line(calls)
    yield line
    print(carriers.log_tail())
    if line.settings:
        centre.create("trunks", "Carrier", **line.settings, enabled=False)


@pytest.mark.parametrize("profile", PROFILES)
def test_a_preset_carries_calls_in_both_directions(carriers, calls, centre, line, profile):
    line.connect(profile)
    ann = calls.agent("Ann", line.queue)
    # Telnyx leaves out the plus.
    caller = carriers.phone(calls, profile, ABROAD.removeprefix("+" * (profile == "telnyx")))

    caller.dial(line.number)
    conversation = centre.conversation(ann.answer())
    caller.wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.OUTSIDE})
    ann.phone.hang_up()

    assert caller.wait_ended() == 200
    assert conversation["customer"]["phone"] == ABROAD
    assert conversation["attributes"]["dialledNumber"] == line.number

    called = carriers.phone(calls, profile, calls.outside_number())
    line.allow(called.user)
    ann.phone.dial(called.user)
    called.answer().wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.OUTSIDE})
    ann.command("keys", keys="7#")
    until_equal(called.received_digits, "7#")
    called.hang_up()

    assert ann.phone.wait_ended() == 200


def test_a_test_call_to_an_own_number_checks_both_directions_and_hides_secrets(centre, line):
    line.connect("twilio")

    exchange = line.expect_passed(line.start_test(line.number))

    assert f"INVITE sip:{line.number};npdi@" in exchange
    assert f"Record-Route: <sip:{ADDRESSES['TWILIO']}:5061;transport=tls" in exchange
    assert f'Proxy-Authorization: username="{centre.division}", realm="carrier", [hidden]' in exchange
    assert exchange.count("inline:") == exchange.count("inline:[hidden]") > 0
    assert centre.integration.get("/conversations")["items"] == []


def test_a_carrier_with_a_proxy_national_numbers_and_keys_as_tones_passes_the_test_call(line):
    account = {"username": "tones@voice.carrier.test", "authUsername": "login@mail.test", "authentication": "digest"}
    route = {"host": "voice.carrier.test", "proxy": "edge.carrier.test:5070"}
    line.connect("registering", **account, **route, dialFormat="national", callerIdFormat="national")

    exchange = line.expect_passed(line.start_test(line.number))

    assert f"INVITE sip:0{line.number[3:]}@voice.carrier.test" in exchange
    assert "SIP/2.0 422" in exchange
    answers = [message for message in exchange.split("SIP/2.0 200")[1:] if "m=audio" in message]
    assert answers and not any("telephone-event" in answer for answer in answers)


def test_keys_can_travel_as_info_requests(line):
    line.connect("telnyx", keys="info")

    assert "Signal=#" in line.expect_passed(line.start_test(line.number))


def test_a_test_call_to_a_phone_asks_for_speech_and_keys(carriers, calls, line):
    line.connect("registering")
    person = carriers.phone(calls, "registering", calls.outside_number())
    request = {"trunk": line.trunk, "number": person.user}
    assert pointers(line.admin.request("POST", "/telephony/test-calls", request)) == ["/number"]
    line.allow(person.user)

    test = line.start_test(person.user)
    person.answer().wait_audio()
    person.say(tones.speech("Hello, can you hear me?"))
    person.press("123")

    line.expect_passed(test, [name for name in CHECKS if name != "incomingCall"])
    assert person.wait_ended() == 200


def test_a_test_call_names_the_address_that_the_trunk_lacks(line):
    line.connect("twilio", addresses=["54.244.51.0/30"])

    report = line.result(line.start_test(line.number))

    assert [check["result"] for check in report["checks"]] == ["failed"] * 2 + ["skipped"] * 4
    assert f"came back from {ADDRESSES['TWILIO']}, and was refused with 401" in report["checks"][1]["detail"]


def test_a_tls_trunk_refuses_udp_while_asterisk_listens_on_all_interfaces(calls, line):
    plain = calls.trunk("Plain", transport="tls", srtp=False)

    assert plain.call(ABROAD, line.number).wait_ended() == 403


def test_a_refused_registration_is_an_alert_with_the_reason_until_it_is_mended(centre, line):
    def alerts():
        items = centre.admin.get("/alerts", state="open", limit=500)["items"]
        return [(alert["title"], alert["detail"]) for alert in items if centre.division in alert["key"]]

    line.connect("registering", "offline", password="a-wrong-password")

    reason = "The carrier has refused the registration: 403 Wrong Password."
    assert line.health()["problem"] == reason
    until_equal(alerts, [("The trunk Carrier is down", reason)])
    line.connect("registering")
    until_equal(alerts, [])


def test_a_trunk_whose_first_server_is_silent_is_online_and_uses_the_second(carriers, calls, centre, line):
    second = carriers.server(calls, 1)
    ann = calls.desk_phone(centre.agent("Ann"), Tone.AGENT)
    line.connect("registering", host="pair.test", registers=False, addresses=["pair.test"])
    line.allow(number := calls.outside_number())

    ann.phone.dial(number)
    second.respond(second.expect("INVITE"), "486 Busy Here")

    assert ann.phone.wait_ended() == 486


def test_credentials_go_to_the_server_that_has_asked_for_them(carriers, calls, centre, line):
    servers = [carriers.server(calls, index) for index in range(2)]
    ann = calls.desk_phone(centre.agent("Ann"), Tone.AGENT)
    line.connect("registering", host="twins.test", registers=False, addresses=["twins.test"])
    line.allow(number := calls.outside_number())

    # Chance alone would pass one run in 256.
    for _ in range(8):
        ann.phone.dial(number)
        asked = until(lambda: [server for server in servers if server.has_new("INVITE")], "a call")[0]
        asked.respond(asked.expect("INVITE"), "407 Who", 'Proxy-Authenticate: Digest realm="twins", nonce="1"')
        repeated = asked.expect("INVITE")
        asked.respond(repeated, "486 Busy Here")

        assert "proxy-authorization" in repeated.headers
        assert ann.phone.wait_ended() == 486


def test_a_renewed_certificate_is_used_without_ending_a_call(carriers, stack, calls, line):
    def handshake():
        context = ssl.create_default_context()
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        try:
            with context.wrap_socket(socket.create_connection(("127.0.0.1", stack.tls_port), TIMEOUT_SECONDS)) as peer:
                return peer.version(), peer.getpeercert(binary_form=True)
        except OSError:
            return None

    line.connect("twilio")
    ann = calls.agent("Ann", line.queue)
    caller = carriers.phone(calls, "twilio", ABROAD).dial(line.number)
    ann.answer()
    certificate, key = stack.directory / "voice/sip.pem", stack.directory / "voice/sip.key"
    renewed = subprocess.check_output(["openssl", "x509", "-in", certificate, "-key", key, "-days", "90"], text=True)

    certificate.with_suffix(".new").write_text(renewed)
    certificate.with_suffix(".new").replace(certificate)

    until_equal(handshake, ("TLSv1.3", ssl.PEM_cert_to_DER_cert(renewed)))
    caller.wait_hears({Tone.AGENT})
    caller.hang_up()
    assert ann.phone.wait_ended() == 200
