"""The pictures of predictive engagement, with generated visits."""

import random
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.desktop_page import DesktopPage
from support.engagement import Engagement, Journey, condition, event, journeys, on, view
from support.site import Site
from support.stack import Stack

TITLES = {"/": "Alpina Outdoor", "/tents": "Tents", "/boots": "Boots", "/cart": "Your cart", "/returns": "Returns"}
NAMES = ["Omar Aziz", "Lena Fischer", "Tom Baker", "Yuki Sato"]


def configure(engagement: Engagement) -> str:
    engagement.track("Alpina shop")
    outcome, abandoners = engagement.scored_outcome(2_000), engagement.segment()
    engagement.segment("Newsletter reader", attributes=[condition("utmSource", "newsletter")])
    engagement.action_map(
        "Free delivery", link="/delivery", goal=outcome, controlPercent=30, trigger={"events": [on("addToCart")]}
    )
    return engagement.action_map(
        "Help with returns",
        "chat",
        title="Questions about returns?",
        text="Our team knows every tent, and answers within a minute.",
        trigger={"segments": [abandoners], "outcome": outcome, "scoreDrop": 0.2},
        goal=outcome,
        controlPercent=20,
    )


def browse(engagement: Engagement, number: int, journey: Journey) -> None:
    chance, visitor = random.Random(number), engagement.visitor(origin=journey.origin)
    is_helped = False
    for step in journey.events:
        path = step["attributes"].get("path")
        if offer := visitor.send(view(path, TITLES[path]) if path else step).get("offer"):
            answer = chance.choice(["offerAccepted", "offerDeclined", None])
            visitor.respond(offer, answer)
            is_helped |= answer == "offerAccepted" and offer["action"] == "content"
    if number % 5 == 0:
        visitor.identify(engagement.centre.email(f"v{number}"), chance.choice(NAMES))
    if is_helped or journey.buys and chance.random() < 0.6:
        visitor.send(event("purchase", total="189"))


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack() as stack, People(browser, stack.url, site) as people, Centre(stack, site.origin) as centre:
        engagement = Engagement(centre)
        action_map = configure(engagement)
        desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", engagement.queue), **screen)).go_on_queue()
        with ThreadPoolExecutor(20) as pool:
            list(pool.map(lambda each: browse(engagement, *each), enumerate(journeys(500, seed=2))))
        maria = engagement.visitor(origin={"utmSource": "newsletter", "utmCampaign": "Spring sale"})
        maria.send(
            view("/tents", "Tents"), event("search", query="two-person tent"), event("addToCart", item="Ridge 2")
        )
        maria.identify(centre.email("maria"), "Maria Rossi")
        token = maria.send(view("/cart", "Your cart"), view("/returns", "Returns"))["visit"]
        centre.visitor(engagement.deployment, name="Maria Rossi", visit=token).say(
            "Can I return a tent that I have pitched?"
        )
        desktop.accept_offer()
        expect(desktop.page.get_by_role("region", name="Site visit")).to_be_visible()
        save(desktop.page, "desktop-site-visit.png")

        page = people.signed_in(centre.user("Ada Novak", ["admin"]), "/engagement", **screen)
        expect(page.get_by_role("columnheader", name="Purchase")).to_be_visible()
        save(page, "engagement-visitors.png")
        page.get_by_role("link", name="Maria Rossi").click()
        for path, text, name in [
            (None, "Chance of Purchase", "visit"),
            ("offers", "With 95% confidence", "offers"),
            ("scores", "What moves the score", "scores"),
            (f"action-maps/{action_map}", "Start chat", "action-map"),
        ]:
            if path:
                page.goto(f"{stack.url}/engagement/{path}")
            expect(page.get_by_text(text).first).to_be_visible()
            save(page, f"engagement-{name}.png")
        assert not people.errors, people.errors
