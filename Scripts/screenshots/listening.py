"""The picture of social listening, with a week of generated posts."""

import random
from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.feed import postgres_client
from support.listening import Listening, days_ago
from support.providers.open_social import OpenSocial
from support.site import Site
from support.stack import Stack

TEXTS = {
    "I love my new Alpina jacket": 9,
    "Great advice at the Alpina shop today": 5,
    "Does Alpina open on Sundays?": 5,
    "Die neue Jacke von Alpina ist da": 2,
    "My Alpina parcel never arrived. Can I get a refund?": 4,
    "The parcel came a day early, thank you!": 3,
    "Found a real bargain in the #WinterSale": 6,
    "The #WinterSale page keeps crashing": 2,
}
NAMES = ["Maria Rossi", "Omar Aziz", "Lena Fischer", "Tom Baker", "Yuki Sato"]


def fill(centre: Centre) -> None:
    listening, chance = Listening(centre), random.Random(3)
    for name, keyword in {"Brand": "Alpina", "Delivery": "parcel", "Winter sale": "WinterSale"}.items():
        listening.topic(name, keyword)
    listening.escalate(centre.queue(), "Refunds", keywords=["refund"])
    with OpenSocial(centre) as network:
        network.connect(centre.queue())
        for day, count in enumerate([38, 44, 71, 52, 33, 36, 27]):
            for text in chance.choices(list(TEXTS), list(TEXTS.values()), k=count):
                author, content = chance.randrange(90), chance.choice(["text", "text", "text", "image", "link"])
                time = days_ago(day, chance.randrange(6, 20)).isoformat()
                network.publish(text, str(author), name=NAMES[author % len(NAMES)], time=time, contentType=content)
    # Spreads the authors over platforms, which saves a stand-in for each.
    platform = "('{x,x,x,facebook,facebook,bluesky,mastodon}'::text[])[1 + ascii(author_key) % 7]"
    postgres_client(centre.stack, "psql", "-c", f"UPDATE social_posts SET platform = {platform}")


def play(browser: Browser, site: Site, screen: Json, save: Callable[[Page, str], None]) -> None:
    with Stack() as stack, People(browser, stack.url, site) as people, Centre(stack, site.origin) as centre:
        fill(centre)
        page = people.signed_in(centre.user("Sue Park", ["supervisor"]), "/listening?deviation=netOverTime", **screen)
        page.set_viewport_size({"width": 1280, "height": 1640})
        expect(page.get_by_role("slider")).to_have_count(7)
        save(page, "social-listening.png")
        assert not people.errors, people.errors
