"""Card payments by phone: automated in a flow, and assisted by an agent."""

import datetime

from support.flow_runs import publish_flow, step
from support.ivr import CORRECT
from support.providers.stripe import VISA
from support.scripts import button, create_script, field, page, text
from support.telephony.tones import Tone, wait_all_hear

ASK_AMOUNT = "Please enter the amount, followed by the hash key. Use star for the decimal point."
ASK_NUMBER = "Please enter your card number, followed by the hash key."
ASK_EXPIRY = "Please enter the expiry date as four digits, month and year."
ASK_CODE = "Please enter the card's security code."
READ_BACK = "You entered:"
CONFIRM = "If that is correct, press 1. To enter it again, press 2."
PAID = "Thank you. Your payment was successful."
WAS_DECLINED = "The payment was declined."
NOT_TAKEN = "Sorry, we could not take your payment."
ALREADY_PAID = "This amount has already been paid for this reference in the last 24 hours."
ASK_REPEAT = "To pay it again, press 1. Otherwise press 2."
NOT_REPEATED = "You have not been charged again."
UNCONFIRMED = "We could not confirm your payment. Please do not pay again until we have checked it."

AMOUNT, REFERENCE = "49.90", "Order 1001"
YEAR = datetime.date.today().year + 3
EXPIRY, CODE = f"12{YEAR % 100}", "737"


def card_keys(number=VISA, code=CODE):
    """Returns the keys that enter and confirm each field of a card."""
    return f"{number}#{CORRECT}{EXPIRY}{CORRECT}" + (f"{code}{CORRECT}" if code else "")


def payment_line(ivr, application, *before, name="Hotline", **fields):
    """Returns a number that takes a payment, and leads to the queue "paid", "declined" or "help"."""
    payment = {"application": application, "amount": AMOUNT, "reference": REFERENCE}
    given = {name: value for name, value in (payment | fields).items() if value}
    pay = step("pay", "payment", declined="declined", failure="help", **given)
    return ivr.line(*before, pay, *map(ivr.transfer, ["paid", "declined", "help"]), name=name)


def pay(ivr, application, card=VISA, name=None, **fields):
    """Returns a caller who has entered a card on a new number."""
    number = payment_line(ivr, application, name=name or f"Line of {application}", **fields)
    return ivr.call(number).expect(ASK_NUMBER).press(card_keys(card))


def secure_flow(centre, application, *before):
    payment = {"application": application, "amount": "{{amount}}", "reference": "{{reference}}"}
    steps = [*before, step("pay", "payment", failure="end", **payment), step("end", "end")]
    return publish_flow(centre, *steps, name="Payment", inputs=["amount", "reference"])


def payment_script(ivr, application):
    """Returns a queue whose script has the button "pay", and the button's flow."""
    flow = secure_flow(ivr.centre, application)
    queue = ivr.calls.queue("Sales", {"secureFlows": [flow]})
    inputs = {"amount": "{{fields.amount}}", "reference": "Invoice {{fields.invoice}}"}
    pay = button("pay", payment=flow, inputs=inputs, page="done", failurePage="failed")
    paid = "Paid {{results.pay.amount}} {{results.pay.currency}} with {{results.pay.card}}: {{results.pay.transaction}}"
    ends = [page("done", text(paid)), page("failed", text("Not paid: {{results.pay.result}}"))]
    create_script(ivr.centre, page("start", field("amount"), field("invoice", initial="7"), pay), *ends, queues=[queue])
    return queue, flow


class ScriptedPayment:
    """A caller who talks with `ann`, who uses `payment_script` through the API."""

    def __init__(self, ivr, application):
        queue, _ = payment_script(ivr, application)
        self.ann = ivr.calls.agent("Ann", queue)
        self.caller = ivr.connect(ivr.number("Sales", queue=queue), self.ann)

    def view(self):
        return self.ann.api.get(f"{self.caller.path}/guidance")["script"]

    def button(self):
        return self.view()["blocks"][-1]

    def text(self):
        return self.view()["blocks"][0].get("text")

    def send(self, step):
        return self.ann.api.request("POST", f"{self.caller.path}/script", step)

    def quote(self, amount):
        """Presses the button, and returns the step that confirms the payment."""
        step = {
            "page": "start",
            "button": "pay",
            "calls": self.button().get("calls") or 0,
            "values": {"amount": amount},
        }
        return step | {"quote": self.send(step).json()["quote"]}

    def start(self, amount):
        """Returns the caller."""
        self.ann.wait_for("state", "connected")
        assert self.send(self.quote(amount)).json()["blocks"][-1]["status"] == "running"
        return self.caller


class AssistedPayment:
    """A caller who talks with `ann`. She can start a secure flow with the steps `before` and a payment."""

    def __init__(self, ivr, application, *before, settings=None, queue_fields=None, **number_fields):
        self._flow = secure_flow(ivr.centre, application, *before)
        self.queue = ivr.calls.queue("Sales", {"secureFlows": [self._flow]} | (settings or {}), **queue_fields or {})
        self.number = ivr.number("Sales", queue=self.queue, **number_fields)
        self.ann = ivr.calls.agent("Ann", self.queue)
        self.caller = ivr.connect(self.number, self.ann)

    def start(self, reference=REFERENCE):
        """Returns the caller."""
        self.ann.command("startSecureFlow", flow=self._flow, inputs={"amount": AMOUNT, "reference": reference})
        return self.caller

    def wait_resumed(self):
        """Waits until the two hear each other again, and returns the attributes that the agent is shown."""
        self.ann.wait_for("state", "connected")
        wait_all_hear((self.caller.call, {Tone.AGENT}), (self.ann.phone, {Tone.CALLER}))
        return self.ann.call()["attributes"]
