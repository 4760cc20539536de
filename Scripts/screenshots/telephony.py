"""The pictures of a recorded call and of the report on authentication, from real calls to a small shop."""

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Browser, Page, expect

from support.authentication import ACCOUNT, ASK_ACCOUNT, ASK_PIN, PIN, Authentication
from support.browser import People
from support.call_pages import CallPage
from support.calls import Calls, Colleague
from support.centre import Centre
from support.crm import Crm
from support.flow_runs import publish_flow, step
from support.ivr import Ivr, PhoneCaller
from support.providers.stripe import VISA, Stripe
from support.site import Site
from support.speech_stand_in import SpeechStandIn
from support.stack import Stack
from support.telephony import tones
from support.waiting import until, until_equal

BEFORE_PAYMENT = [
    "Hello, this is Ann. How can I help?",
    "I would like to pay for my last order.",
    "Certainly. That is forty-nine ninety.",
]
AFTER_PAYMENT = ["The payment went through.", "Thank you very much. Goodbye."]


def talk(ivr: Ivr, caller: PhoneCaller, agent: Colleague, lines: list[str]) -> None:
    """The agent and the caller speak in turns."""
    for index, line in enumerate(lines):
        ivr.speech.will_hear(line)
        seconds = (caller.call if index % 2 else agent.phone).say(tones.speech(line))
        listen(caller, seconds + 1)


def listen(caller: PhoneCaller, seconds: float) -> None:
    end = len(caller.call.audio()) + seconds * tones.RATE
    until(lambda: len(caller.call.audio()) > end, "the end of the sentence")


def play(ivr: Ivr, crm: Crm, stripe: Stripe) -> str:
    """Returns the conversation of a call in which an agent takes a payment."""
    calls, centre = ivr.calls, ivr.centre
    application = stripe.application("Shop payments", cardsWithoutCode=["visa"])
    pay = step("pay", "payment", application=application, amount="49.90", reference="FW-23881", failure="done")
    secure = publish_flow(centre, pay, step("done", "end"), name="Card payment")
    queue = calls.queue("Billing", calls={"secureFlows": [secure], "transcriptionProvider": ivr.provider})
    authentication = Authentication(ivr, crm)
    authenticate = authentication.step(verifies=True, retries=0, codeRetries=0)

    balance = ivr.line(authenticate, step("done", "end"), step("help", "end"), name="Balance line")
    for keys in (["*"], ["9#"], [f"{ACCOUNT}#", "1#"], [f"{ACCOUNT}#", f"{PIN}#"], [f"{ACCOUNT}#", f"{PIN}#"]):
        caller = ivr.call(balance)
        for question, answer in zip([ASK_ACCOUNT, ASK_PIN], keys, strict=False):
            caller.expect(question).press(answer)
        caller.call.wait_ended()

    ann = calls.agent("Ann Lee", queue, tone=None)
    billing = ivr.line(authenticate, step("help", "transfer", queue=queue), name="Billing line", recording="announce")
    caller = ivr.call(billing, authentication.phone).expect(ASK_PIN).press(PIN, "#")
    ann.answer()
    ann.wait_for("recording", "on")
    talk(ivr, caller, ann, BEFORE_PAYMENT)
    ann.command("startSecureFlow", flow=secure)
    ann.wait_for("secureStage", "number")
    caller.press(VISA, "#1", "1240", "1")
    until(lambda: stripe.charges, "the charge")
    ann.wait_for("state", "connected")
    talk(ivr, caller, ann, AFTER_PAYMENT)
    caller.call.hang_up()
    until_equal(lambda: len(centre.admin.get(f"{caller.path}/recordings")["items"]), 2)
    return str(caller.id)


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: dict[str, Any]) -> None:
    with (
        Stack(voice=True) as stack,
        Centre(stack, site.origin) as centre,
        Calls(centre) as calls,
        SpeechStandIn(centre) as speech,
        Crm(centre) as crm,
        Stripe(centre) as stripe,
        People(browser, stack.url, site) as people,
    ):
        conversation = play(Ivr(calls, speech), crm, stripe)
        page = CallPage.open(people, centre.user("Sue Park", ["admin"]), conversation, **screen).page
        page.get_by_role("slider", name="Position").press("ArrowRight")
        expect(page.get_by_role("table", name="Call segments")).to_be_visible()
        save(page, "call-interaction.png")
        page.goto("/reports/authentication")
        expect(page.get_by_role("figure", name="Verified")).to_be_visible()
        save(page, "call-authentication.png")
        assert not people.errors, people.errors
