"""The manual's pictures of the quality search, a recorded call with its screen, and the agent's recording bar."""

import base64
from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.calls import Calls
from support.centre import Centre
from support.ivr import Ivr
from support.phone_page import PhonePage
from support.quality import NO, YES, Quality
from support.quality_pages import PlayerPage, ScreenBar, SearchPage
from support.site import Site
from support.speech_stand_in import SpeechStandIn
from support.stack import Stack
from support.telephony import tones
from support.telephony.webrtc import chromium_with_microphone

CHATS = [
    ["I want to cancel my membership. The last two deliveries were terrible."],
    ["Where is my order? It is late again.", "Please cancel it if it has not shipped.", "Thanks, that is great."],
    ["Could you cancel the second tent? I ordered it twice.", "Perfect, thank you!"],
    ["You cancelled my order and I am still waiting for my money back. This is awful."],
    ["How do I cancel the newsletter?"],
]
# The customer and the agent take turns, before and after a pause.
CALL = [
    [
        "I am really unhappy. You charged me twice for the same boots.",
        "I am sorry about that. Let me look at your order.",
        "I want my money back, or I will cancel my membership.",
        "Of course. I will pause the recording while we check your card.",
    ],
    ["Great, thank you. That was very helpful.", "You are welcome. The refund takes three days."],
]
# A microphone that is silent until `speak` is called.
MICROPHONE = """() => {
    const context = new AudioContext();
    const output = context.createMediaStreamDestination();
    const silence = new ConstantSourceNode(context, { offset: 0 });
    silence.connect(output);
    silence.start();
    navigator.mediaDevices.getUserMedia = async () => output.stream.clone();
    window.speak = () => {
        const buffer = context.createBuffer(1, 16000, 8000);
        buffer.getChannelData(0).forEach((_, at, all) => (all[at] = (Math.random() - 0.5) * Math.sin(at / 700) * 0.6));
        const source = new AudioBufferSourceNode(context, { buffer });
        source.connect(output);
        source.start();
    };
}"""
# The headless browser has no screen, so a picture of the desktop is shared in its place.
SHARE_PICTURE = """async (address) => {
    const picture = Object.assign(new Image(), { src: address });
    await picture.decode();
    const canvas = Object.assign(document.createElement("canvas"), { width: 1440, height: 900 });
    setInterval(() => canvas.getContext("2d").drawImage(picture, 0, 0, 1440, 900), 500);
    navigator.mediaDevices.getDisplayMedia = async () => canvas.captureStream();
}"""


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(voice=True) as stack,
        Centre(stack, site.origin) as centre,
        Calls(centre) as calls,
        SpeechStandIn(centre) as speech,
        chromium_with_microphone(browser, None) as with_microphone,
        People(with_microphone, stack.url, site) as people,
    ):
        quality, ivr = Quality(centre), Ivr(calls, speech)
        quality.program(
            quality.topic("Leaving", "cancel my membership"),
            quality.topic("Refund", "money back"),
            quality.topic("Late delivery", "where is my order"),
        )
        quality.policy("Calls with screens", criteria={"mediaTypes": ["voice"]}, screens={}, retain={"days": 365})
        for lines in CHATS:
            quality.play(*lines)
        queue = calls.queue("Billing", calls={"transcriptionProvider": ivr.provider})
        desktop = PhonePage(people, centre.agent("Alex Morgan", queue), **screen)
        desktop.page.evaluate(MICROPHONE)
        desktop.turn_on().go_on_queue()
        interaction = quality.analysed(play_call(ivr, queue, desktop, save))
        quality.evaluate(interaction, quality.form(name="Service call"), quality.evaluator(), greeted=NO, solved=YES)

        search = SearchPage(people.signed_in(quality.admin, "/quality", **screen))
        search.search("cancel", "Similar words", "From the customer")
        expect(search.hits.locator("mark")).to_have_count(len(CHATS) + 1)
        save(search.page, "quality-search.png")
        search.hits.first.get_by_role("link").click()
        player = PlayerPage(search.page)
        player.button("Play").click()
        player.wait_for_videos(1, seconds=1)
        player.button("Pause").click()
        player.lines.first.get_by_role("paragraph").click()
        save(player.page, "quality-interaction.png")


def play_call(ivr: Ivr, queue: str, desktop: PhonePage, save: Callable[[Page, str], None]) -> str:
    """Plays a recorded call with a pause, and returns its conversation."""
    caller = ivr.call(ivr.number(queue=queue, recording="announce"))
    conversation = desktop.accept_offer()
    desktop.expect_call("Connected")
    picture = base64.b64encode(desktop.page.screenshot()).decode()
    desktop.page.evaluate(SHARE_PICTURE, f"data:image/png;base64,{picture}")
    bar = ScreenBar(desktop.page)
    bar.share()

    def talk(sentences: list[str]) -> None:
        for turn, sentence in enumerate(sentences):
            ivr.speech.will_hear(sentence)
            if turn % 2:
                desktop.page.evaluate("speak()")
            else:
                caller.call.say(tones.speech(sentence.replace(".", "").replace(",", "")))
            expect(desktop.log).to_contain_text(sentence)

    talk(CALL[0])
    save(desktop.page, "screen-recording.png")
    bar.press("Pause recording")
    bar.expect(bar.PAUSED)
    desktop.page.wait_for_timeout(5000)
    bar.press("Resume recording")
    bar.wait_for_chunk()
    talk(CALL[1])
    desktop.control("Hang up")
    return conversation
