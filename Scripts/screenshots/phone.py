"""The manual's pictures of a call in the desktop, the phone's panel, and a listening supervisor."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from screenshots.assist import ARTICLES
from support.api import Json
from support.assist import Assisted
from support.authentication import ASK_PIN, PIN, Authentication
from support.browser import People
from support.calls import Calls
from support.centre import Centre
from support.crm import Crm
from support.flow_runs import publish_flow, step
from support.ivr import Ivr
from support.phone_page import PhonePage, agent_with_browser_phone
from support.providers.stripe import Stripe
from support.site import Site
from support.speech_stand_in import SpeechStandIn
from support.stack import Stack
from support.telephony.webrtc import chromium_with_microphone

SENTENCES = ["Hello, the boots that I ordered last week are too small.", "Can I exchange them for a new size?"]


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(voice=True) as stack,
        Centre(stack, site.origin) as centre,
        Calls(centre) as calls,
        SpeechStandIn(centre) as speech,
        Crm(centre) as crm,
        Stripe(centre) as stripe,
        chromium_with_microphone(browser, None) as with_microphone,
        People(with_microphone, stack.url, site) as people,
    ):
        ivr = Ivr(calls, speech)
        assisted = build_queue(ivr, stripe)
        authentication = Authentication(ivr, crm)
        flow = [authentication.step(verifies=True), step("help", "transfer", queue=assisted.queue)]
        desktop = agent_with_browser_phone(people, assisted.agent, **screen)
        calls.number("Ann", number="1001", user=desktop.id)
        desktop.page.reload()
        desktop.expect_phone("Ready")
        desktop.open_panel()
        desktop.number.fill("+44 20 7946 0958")
        desktop.panel.get_by_label("On behalf of").select_option(label="Support")
        desktop.page.set_viewport_size({"width": 760, "height": 620})
        save(desktop.page, "phone-panel.png")
        desktop.page.keyboard.press("Escape")
        desktop.page.set_viewport_size({"width": 1440, "height": 900})

        caller = ivr.call(ivr.line(*flow, recording="announce"), authentication.phone).expect(ASK_PIN).press(PIN, "#")
        conversation = desktop.accept_offer()
        desktop.expect_call("Connected")
        for sentence in SENTENCES:
            caller.say(sentence)
            expect(desktop.log).to_contain_text(sentence)
        expect(desktop.suggestion("Exchanges")).to_be_visible()
        save(desktop.page, "phone-call.png")

        path = f"/live/connected?conversation={conversation}"
        supervisor = PhonePage(people, centre.user("Jordan Blake", ["supervisor"]), path, **screen).turn_on()
        supervisor.page.get_by_role("button", name="Coach").click()
        supervisor.expect_call("Listening")
        expect(supervisor.page.get_by_role("log")).to_contain_text(SENTENCES[-1])
        save(supervisor.page, "live-listen.png")


def build_queue(ivr: Ivr, stripe: Stripe) -> Assisted:
    """Returns a voice queue with a copilot, transcription and a secure flow."""
    centre = ivr.centre
    assisted = Assisted(centre, mediaTypes=["chat", "voice"], alertSeconds={"voice": 60})
    assisted.copilot(knowledgeBases=[assisted.knowledge.base(articles=ARTICLES)])
    payment = step("pay", "payment", application=stripe.application(), amount="{{amount}}", failure="done")
    secure = publish_flow(centre, payment, step("done", "end"), name="Card payment", inputs=["amount"])
    settings = {"queue": assisted.queue, "transcriptionProvider": ivr.provider, "secureFlows": [secure]}
    centre.create("voice-queues", "Support", division=centre.division, **settings)
    return assisted
