"""Emergency calls and call limits in an installation that has configured neither."""

from support.api import pointers
from support.feed import sql
from support.fixtures import own_stack
from support.telephony.tones import Tone

# An emergency call tries every trunk of its stack, so this one has only the test's own carriers.
stack = own_stack(voice=True)


def dial_test(stack, number):
    return stack.admin.post("/telephony/dial-test", {"number": number})


def test_an_emergency_call_needs_no_location_or_route_and_alerts_the_administrators(stack, centre, calls):
    stack.admin.put("/organization", {"country": "GB"})
    main = "+442079460100"
    failing = calls.trunk("A failing one", response=503)
    carrier = calls.trunk("Carrier", tone=Tone.OUTSIDE, callerId=main)
    ann = calls.desk_phone(centre.agent("Ann Lee"), Tone.AGENT)
    found = {"kind": "outside", "reason": "This is an emergency number.", "trunks": [failing.trunk, carrier.trunk]}
    assert [dial_test(stack, number) for number in ("999", "112")] == [found | {"number": n} for n in ("999", "112")]
    assert dial_test(stack, "110")["kind"] == "refused"

    ann.phone.dial("999").wait_hears({Tone.OUTSIDE})

    call = carrier.wait_call()
    assert (call.called, call.caller, len(failing.received)) == ("999", main, 1)
    alert = calls.alert("emergency/", centre.user("Ada", ["admin"], divisions=["*"]))
    assert (alert["severity"], alert["title"]) == ("critical", "Emergency call: Ann Lee has dialled 999")
    assert alert["detail"] == "Location: not known. The call shows the trunk's caller ID."
    # A caller from outside must not get through to the emergency services.
    assert carrier.call(calls.outside_number(), "999").wait_ended() == 404


def test_an_upgraded_installation_has_the_default_call_limit(stack, calls):
    # An installation from before call limits lacks this row.
    sql(stack, "DELETE FROM call_limit_defaults")
    calls.route(calls.trunk(), pattern=r"\+44909\d+")

    reason = 'The call limit "Default" forbids premium-rate and satellite numbers such as +449098790123.'
    assert dial_test(stack, "+449098790123").get("reason") == reason


def test_an_extension_cannot_have_the_digits_of_an_emergency_number(stack, centre):
    stack.admin.put("/organization", {"country": "GB"})
    ann = centre.agent("Ann Lee")

    def save(number):
        document = {"name": "Ann", "number": number, "user": ann.id, "division": centre.division}
        return centre.admin.request("PUT", f"/phone-numbers/{centre.id('Ann')}", document)

    assert pointers(save("999")) == pointers(save("112")) == ["/number"]
    assert save("1120").is_success
