"""The manual's pictures of the campaigns' dashboard, a campaign, its editor, and a preview in the desktop."""

import itertools
from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.calls import Calls, Colleague
from support.centre import Centre
from support.dialer import NOT_FOUND, Dialer, zone_at
from support.outbound import Campaign, Outbound
from support.phone_page import PhonePage, agent_with_browser_phone
from support.site import Site
from support.stack import Stack
from support.telephony.webrtc import chromium_with_microphone
from support.waiting import until

FIRST_NAMES = ["Maya", "Tom", "Priya", "Jonas", "Elena", "Omar", "Greta"]
LAST_NAMES = ["Lindqvist", "Becker", "Nair", "Weber", "Rossi", "Haddad", "Novak", "Keller", "Moreau"]
PLANS = ["Trail Plus", "Summit", "Family"]
CODES = ["Renewed", "Renewed", "Needs follow-up", "Renewed", "Not interested"]
ANSWERED = 200


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(voice=True) as stack,
        Centre(stack, site.origin) as centre,
        Calls(centre) as calls,
        Outbound(centre) as outbound,
        chromium_with_microphone(browser, None) as with_microphone,
        People(with_microphone, stack.url, site) as people,
    ):
        centre.division = "retail"
        dialer = Dialer(calls, outbound)
        renewals = play_renewals(dialer)
        add_other_campaigns(dialer)
        desktop = show_preview(dialer, people, screen)
        save(desktop.page, "desktop-preview.png")

        page = people.signed_in(centre.user("Robin Hale", ["admin"], divisions=[]), "/outbound", **screen)
        expect(page.get_by_role("link", name="Membership renewals")).to_be_visible()
        save(page, "campaigns.png")
        page.goto(f"{stack.url}/outbound/campaigns/{renewals.id}")
        expect(page.get_by_role("list", name="Wrap-up codes")).to_be_visible()
        save(page, "campaign.png")
        page.get_by_role("tab", name="Settings").click()
        expect(page.get_by_label("Dialing mode")).to_be_visible()
        save(page, "campaign-editor.png")


def members(numbers: list[str]) -> list[Json]:
    rows = zip(numbers, itertools.cycle(FIRST_NAMES), itertools.cycle(LAST_NAMES), itertools.cycle(PLANS))
    return [
        {"name": f"{first} {last}", "phone": number, "plan": plan, "renewsOn": f"{index % 28 + 1} March"}
        for index, (number, first, last, plan) in enumerate(rows)
    ]


def play_renewals(dialer: Dialer) -> Campaign:
    """Runs a predictive campaign until its agents have wrapped up a few calls."""
    centre, outbound = dialer.centre, dialer.outbound
    numbers = dialer.numbers(60)
    dialer.responses |= dict.fromkeys(numbers[::3], ANSWERED) | dict.fromkeys(numbers[4::9], NOT_FOUND)
    codes = [centre.wrap_up_code(name) for name in dict.fromkeys(CODES)]
    queue = dialer.calls.queue("Renewals", wrapUpCodes=codes, afterContactWork={"kind": "mandatory"})
    agent = dialer.calls.agent("Ann Lee", queue, auto_answer=True)
    campaign: Campaign = dialer.campaign(
        outbound.contact_list(members(numbers), "Members due in March", timeZone=zone_at(11)),
        "predictive",
        {"callerName": "Fernway"},
        "Membership renewals",
        queue=queue,
        limits={"perContact": 3},
        callableTimes=outbound.callable_times(),
        doNotContactLists=[outbound.do_not_contact("National register", *numbers[1:9:3])],
    ).start()
    for code in CODES:
        dialer.talk_until(lambda: slots_in_wrap_up(agent), "a wrap-up")
        segment = slots_in_wrap_up(agent)[0]["segment"]
        agent.api.post(f"/segments/{segment}/wrap-up", {"code": centre.id(code)})
        until(lambda: not slots_in_wrap_up(agent), "the end of the wrap-up")
    return campaign


def slots_in_wrap_up(agent: Colleague) -> list[Json]:
    return [slot for slot in agent.api.get(f"/agents/{agent.id}")["inHand"] if slot["state"] == "wrapUp"]


def add_other_campaigns(dialer: Dialer) -> None:
    outbound = dialer.outbound
    message = {"message": "Hello {{name}}, your order is ready for collection."}
    orders = outbound.contact_list(members(dialer.numbers(8)), "Orders to collect")
    dialer.campaign(orders, dialing=message, name="Collection reminders").start().wait_complete()
    lapsed = outbound.contact_list(members(dialer.numbers(240)), "Lapsed members")
    evenings = {"times": outbound.callable_times("17:00", "20:00", "Evenings"), "timeZone": zone_at(11)}
    dialer.campaign(lapsed, "power", name="Evening win-back", schedule=evenings).start()
    dialer.campaign(lapsed, "progressive", name="Spring survey")


def show_preview(dialer: Dialer, people: People, screen: Json) -> PhonePage:
    queue = dialer.calls.queue("Key accounts")
    desktop: PhonePage = agent_with_browser_phone(people, dialer.centre.agent("Alex Morgan", queue), **screen)
    notes = {"lastOrder": "Traverse 38 backpack", "note": "Asked about the family plan in January."}
    contacts = [member | notes for member in members(dialer.numbers(35))]
    contact_list = dialer.outbound.contact_list(contacts, "Top customers")
    dialer.campaign(contact_list, "preview", {"previewSeconds": 90}, "Personal offers", queue=queue).start()
    expect(desktop.conversation.get_by_role("button", name="Skip")).to_be_visible()
    expect(desktop.toasts).to_have_text("")
    return desktop
