"""CE43 over the phone: what a service line and a flow do before the queue."""

import pytest

from support.api import pointers
from support.flow_runs import publish_flow, step
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice

ALWAYS = {"start": "2020-01-01T00:00", "end": "2020-01-02T00:00", "recurrence": "FREQ=DAILY"}
GREETINGS = {"emergencyGreeting": "There is a fire.", "closedGreeting": "Happy holidays."}
ANNOUNCED = {"emergency": Tone.PROMPT, "specialDay": Tone.AGENT}
MENU = Tone.PHONE


class Line:
    """A service line that is always open, and has a menu."""

    def __init__(self, calls):
        self.calls, self.centre = calls, calls.centre
        self.queue = calls.queue()
        self.schedule = self.centre.create("schedules", "Always", timeZone="Europe/Berlin", openings=[ALWAYS])
        for text, tone in zip(GREETINGS.values(), ANNOUNCED.values(), strict=True):
            calls.prompt(text, tone)
        calls.prompt("Goodbye.", None, seconds=0.1)
        calls.prompt("For Sales, press 1.", MENU)
        self.id = self.configure()
        self.number = calls.number(serviceLine=self.id, **GREETINGS)

    def configure(self, **fields):
        menu = {"options": [{"digit": 1, "name": "Sales"}]}
        defaults = {"division": self.centre.division, "queue": self.queue, "schedule": self.schedule, "menu": menu}
        return self.centre.create("service-lines", "Help", **defaults | fields)

    def call(self, cause, **action):
        """Calls during an emergency or on a special day."""
        if cause == "emergency":
            self.configure(emergency={"active": True, "action": action})
        else:
            self.configure(specialDays=[ALWAYS | {"name": "Holiday", "action": action}])
        return self.calls.call(self.number)


@pytest.fixture
def line(calls):
    return Line(calls)


# A special day and an emergency share their code, so CI takes one.
for_both_causes = pytest.mark.parametrize("cause", ["emergency", "specialDay"])


def test_CE43_check_10_an_emergency_comes_before_the_menu_and_a_special_day_before_the_hours(calls, line):
    holiday = {"kind": "transfer", "queue": calls.queue("Holiday")}
    calls.call(line.number).wait_heard(MENU)

    special = line.call("specialDay", **holiday)
    assert calls.wait_queued(special)["queue"] == holiday["queue"]
    assert special.heard_tones() == {ANNOUNCED["specialDay"]}

    line.configure(
        specialDays=[ALWAYS | {"name": "Holiday", "action": holiday}],
        emergency={"active": True, "action": {"kind": "end"}},
    )
    emergency = calls.call(line.number)
    assert (emergency.wait_ended(), emergency.ended_by) == (200, "server")
    assert emergency.heard_tones() == {ANNOUNCED["emergency"]}


@for_both_causes
def test_CE43_check_10_the_action_forwards_to_an_outside_number(calls, line, cause):
    outside, number = calls.trunk("Outside", tone=Tone.OUTSIDE), calls.outside_number()
    calls.route(outside)

    call = line.call(cause, kind="transfer", number=number)

    call.wait_heard(ANNOUNCED[cause], Tone.OUTSIDE)
    assert outside.wait_call().called == number


@for_both_causes
def test_CE43_check_10_the_action_takes_a_callback(calls, line, cause):
    calls.prompt("If you would like us to call you back, press 1.", Tone.COLLEAGUE, seconds=60)
    calls.prompt("Thank you. We will call you back. Goodbye.", Tone.SUPERVISOR)

    call = line.call(cause, kind="callback")
    call.wait_heard(ANNOUNCED[cause], Tone.COLLEAGUE)
    call.press("11")

    call.wait_ended()
    booked = calls.wait_queued(call)
    assert (booked["queue"], booked["callback"]["number"]) == (line.queue, call.caller)
    assert Tone.SUPERVISOR in call.heard_tones()


@for_both_causes
def test_CE43_check_10_the_action_ends_the_call_or_selects_a_queue(calls, centre, line, cause):
    calls.prompt("Please call again.", Tone.COLLEAGUE)
    message = {"kind": "message", "text": "Please call again."}
    for action, tone in [({"kind": "end"}, ANNOUNCED[cause]), (message, Tone.COLLEAGUE)]:
        call = line.call(cause, **action)
        assert (call.wait_ended(), call.ended_by, call.heard_tones()) == (200, "server", {tone})
    assert centre.integration.get("/conversations")["items"] == []

    other = calls.queue("Other")
    call = line.call(cause, kind="transfer", queue=other)
    call.wait_heard(ANNOUNCED[cause])
    assert calls.wait_queued(call)["queue"] == other


def test_CE43_check_11_four_menu_levels_route_by_keys_and_five_levels_or_ten_options_are_refused(calls, centre, line):
    target, skill = calls.queue("Refunds"), centre.skill("Refunds")
    levels = dict(zip("ABCD", [Tone.AGENT, Tone.COLLEAGUE, Tone.SUPERVISOR, Tone.OUTSIDE], strict=True))

    def menu(names, digit=1):
        final = {"queue": target, "skills": [{"skill": skill}], "priority": 3}
        rest = {"menu": menu(names[1:], digit + 1)} if names[1:] else final
        return {"options": [{"digit": digit, "name": names[0], **rest}]}

    for bad in (menu("ABCDE"), {"options": [{"digit": digit, "name": "Option"} for digit in range(1, 11)]}):
        document = {"name": "Help", "queue": line.queue, "menu": bad}
        assert pointers(centre.admin.request("PUT", f"/service-lines/{line.id}", document))[0].startswith("/menu/")
    line.configure(menu=menu("ABCD"))
    for digit, (name, tone) in enumerate(levels.items(), 1):
        calls.prompt(f"For {name}, press {digit}.", tone, seconds=60)

    call = calls.call(line.number)
    for digit in range(1, 5):
        call.wait_heard(*list(levels.values())[:digit])
        call.press(str(digit))

    routed = calls.wait_queued(call)
    assert (routed["queue"], routed["priority"], routed["skills"][0]["skill"]) == (target, 3, skill)


def test_three_wrong_keys_lead_to_the_lines_own_queue(calls, line):
    line.configure(menu={"options": [{"digit": 1, "name": "Sales", "queue": calls.queue("Sales")}]})
    calls.prompt("That is not one of the options.")
    call = calls.call(line.number)
    call.wait_heard(MENU)

    call.press("789")

    assert calls.wait_queued(call)["queue"] == line.queue


def test_CE43_check_12_verified_and_unverified_callers_enter_their_queues(calls, centre, crm):
    verified, unverified = calls.queue("Verified"), calls.queue("Unverified")
    calls.prompt("Your PIN?", seconds=60)

    def action(name, inputs, output):
        rest = {"path": "/contacts", "query": [{"name": "phone", "value": "{{input." + inputs[0] + "}}"}]}
        return crm.action(name, inputs=[{"name": each} for each in inputs], rest=rest, outputs=[output])

    phone = {"name": "id", "value": "body.contacts[0].phone"}
    valid = {"name": "valid", "type": "boolean", "value": "body.contacts[0].account == input.code"}
    actions = {
        "numberAction": action("By number", ["phone"], phone),
        "identifierAction": action("By identifier", ["identifier"], phone),
        "verifyAction": action("Verify", ["id", "code"], valid),
    }
    flow = publish_flow(
        centre,
        step("check", "authenticate", codeText="Your PIN?", codeRetries=0, unidentified="unverified", **actions),
        step("verified", "transfer", queue=verified),
        step("unverified", "transfer", queue=unverified),
    )
    number = calls.number(queue=calls.queue(), flow=flow)
    callers = [crm.add_contact(name, phone=calls.outside_number(), account="4711") for name in ("Ada", "Ben")]
    ada, ben = (calls.call(number, caller["phone"]) for caller in callers)

    for call, pin in [(ada, "4711#"), (ben, "1234#")]:
        call.wait_heard(Tone.PROMPT)
        call.press(pin)

    assert [calls.wait_queued(call)["queue"] for call in (ada, ben)] == [verified, unverified]
