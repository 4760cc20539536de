"""The acceptance checks of CE37 about offers, their routing and their funnel."""

import random
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.engagement import condition, event
from support.flow_runs import publish_flow, step
from support.waiting import until_equal

STAGES = ["qualified", "offered", "accepted", "declined", "engaged"]


def stages(engagement, action_map):
    funnel = engagement.funnel(action_map)
    return {stage: funnel[stage] for stage in STAGES if funnel[stage]}


def doubting_cart(engagement):
    """Returns the trigger of a cart abandoner whose score has dropped."""
    return {"segments": [engagement.segment()], "outcome": engagement.scored_outcome(), "scoreDrop": 0.3}


def fill_cart(visitor):
    visitor.view("/").view("/tents").track("addToCart")
    return visitor.view("/cart")


@pytest.mark.main_path
def test_CE37_check_3_a_cart_abandoner_whose_score_drops_gets_an_offer_on_that_page(shop, engagement):
    offer = engagement.action_map("Free returns", trigger=doubting_cart(engagement), text="You have sixty days.")
    without_cart = engagement.visitor(origin={"utmSource": "newsletter"})
    assert "offer" not in without_cart.view("/", "/tents", "/returns")
    visitor = fill_cart(shop.browser())
    assert stages(engagement, offer) == {}
    visitor.requests.clear()

    visitor.go("/returns").page.get_by_label("Your name").focus()

    expect(visitor.offer).to_have_accessible_name("Free returns")
    expect(visitor.offer).to_contain_text("You have sixty days.")
    # The offer came in the response to the page view, so its delay is that of two requests and no timer.
    batches = {request["requestId"]: [sent["type"] for sent in request["events"]] for request in visitor.requests}
    assert list(batches.values()) == [["pageView"], ["offerShown"]]
    [score] = engagement.visits()[0]["scores"]
    assert score["peak"] - score["score"] >= 0.3
    expect(visitor.page.get_by_label("Your name")).to_be_focused()
    card, launcher = visitor.offer.bounding_box(), visitor.widget.launcher.bounding_box()
    assert card["y"] + card["height"] < launcher["y"]
    assert_accessible(visitor.page)


def test_CE37_check_4_an_offer_limited_to_once_does_not_appear_twice_in_a_visit(shop, engagement):
    once = engagement.action_map("Once", offersPerVisit=1, coolingMinutes=0, priority=90)
    engagement.action_map("Often", offersPerVisit=5, coolingMinutes=0, priority=10)
    visitor = shop.browser().go("/cart")
    expect(visitor.offer).to_have_accessible_name("Once")

    for tab in [visitor, visitor.new_tab()]:
        expect(tab.go("/cart").offer).to_have_accessible_name("Often")

    shown = [sent["actionMap"] for type, sent in shop.events(engagement.visits()[0]) if type == "offerShown"]
    assert len(shown) == 3 and shown.count(once) == 1


def test_CE37_check_5_without_an_agent_a_bot_or_content_is_offered_but_no_chat(shop, engagement, centre):
    flow = publish_flow(centre, step("hello", "say", text="I am the assistant."), step("end", "end"))
    chat = engagement.action_map("Chat", "chat", priority=90)
    engagement.action_map("Bot", "bot", flow=flow, priority=50)
    engagement.action_map("Content", priority=10)
    agent = centre.agent("Ann Lee", engagement.queue)

    visitor = shop.browser().go("/cart")
    expect(visitor.offer).to_have_accessible_name("Bot")
    visitor.accept()
    visitor.widget.send("Hello")
    expect(visitor.widget.log).to_contain_text("I am the assistant.")
    assert engagement.visitor(canChat=False).view("/cart")["offer"]["title"] == "Content"
    assert stages(engagement, chat) == {"qualified": 2}

    centre.connect(agent)
    agent.go_on_queue()
    until_equal(lambda: engagement.visitor().view("/cart")["offer"]["title"], "Chat")


def test_CE37_check_6_an_accepted_offer_has_a_known_customers_details_filled_in(shop, engagement, centre, free_agent):
    topics = [{"id": id, "label": id.title(), "queue": centre.queue(id)} for id in ["orders", "returns"]]
    centre.deployment(topics=topics, askName=True, askEmail=True)
    engagement.deployment = centre.id("Shop")
    offer = engagement.action_map("Chat", "chat")
    email = centre.email("maya")
    customer = centre.customer("Maya Lin", emails=[email])
    visitor = shop.browser().view("/")
    visitor.subscribe(email, "Maya Lin")
    assert shop.customer(email) == customer

    visitor.go("/cart").accept()

    panel = visitor.widget.panel
    expect(panel.get_by_role("textbox", name="Name")).to_have_value("Maya Lin")
    expect(panel.get_by_role("textbox", name="Email")).to_have_value(email)
    expect(panel.get_by_role("combobox", name="Subject")).to_be_hidden()
    expect(visitor.offer).to_be_hidden()
    visitor.widget.start_button.click()
    visitor.widget.send("Hello")
    assert centre.conversation(centre.accept(free_agent))["attributes"]["visitorName"] == "Maya Lin"
    assert stages(engagement, offer) == {"qualified": 1, "offered": 1, "accepted": 1, "engaged": 1}

    stranger = shop.browser().go("/cart")
    stranger.accept()
    expect(stranger.widget.panel.get_by_role("textbox", name="Email")).to_have_value("")


def test_CE37_check_7_the_agent_sees_the_segment_the_score_and_the_last_pages(shop, engagement, centre, people):
    engagement.action_map("Chat", "chat", trigger=doubting_cart(engagement))
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", engagement.queue))).go_on_queue()
    engagement.wait_until_staffed()
    visitor = fill_cart(shop.browser()).go("/returns")

    visitor.accept()
    visitor.widget.send("Can I return a tent?")
    desktop.accept_offer()

    panel = desktop.page.get_by_role("region", name="Site visit")
    [score] = engagement.visits()[0]["scores"]
    for text in ["Cart abandoner", "Purchase", f"{score['score']:.0%}", "Returns policy", "Tents", "Home"]:
        expect(panel).to_contain_text(text)


def test_CE37_check_8_a_high_lifetime_value_leads_to_the_named_queue(shop, engagement, centre, free_agent):
    premium = centre.queue("Premium")
    centre.admin.put(f"/queues/{premium}/members/{free_agent.id}", {})
    engagement.wait_until_staffed(premium)
    rule = {"conditions": [condition("customer.lifetimeValue", "1000", "atLeast")], "queue": premium}
    engagement.action_map("Chat", "chat", routes=[rule], routeByClaim=True, maxWaitSeconds=3600)

    for name, value, queue in [("low", "999", engagement.queue), ("high", "2500", premium)]:
        centre.customer(name, emails=[centre.email(name)], attributes={"lifetimeValue": value})
        visitor = shop.browser().view("/")
        visitor.subscribe(centre.email(name), name)
        shop.customer(centre.email(name))
        visitor.go("/cart").accept()
        visitor.widget.send("Hello")

        [conversation] = centre.conversations(queue, 1)
        assert centre.conversation(conversation)["attributes"]["visitorName"] == name
        visitor.widget.end()


def test_CE37_check_9_a_declined_offer_counts_as_qualified_and_offered_but_not_accepted(shop, engagement):
    offer = engagement.action_map()
    visitor = shop.browser().go("/cart")

    visitor.decline()

    expect(visitor.offer).to_be_hidden()
    until_equal(lambda: stages(engagement, offer), {"qualified": 1, "offered": 1, "declined": 1})


def test_CE37_check_10_the_funnel_of_100_scripted_visits_equals_the_script(engagement, centre):
    flow = publish_flow(centre, step("hello", "say", text="Hello"), step("end", "end"))
    goal = engagement.outcome()
    offer = engagement.action_map("Bot", "bot", flow=flow, goal=goal)
    scripts = {
        "browses": [],
        "leaves": ["qualified"],
        "ignores": ["qualified", "offered"],
        "declines": ["qualified", "offered", "declined"],
        "accepts": ["qualified", "offered", "accepted"],
        "chats": ["qualified", "offered", "accepted", "engaged"],
    }
    generator = random.Random(37)
    visits = [(generator.choice(list(scripts.values())), generator.random() < 0.3) for _ in range(100)]

    def play(visitor, visit):
        reached, buys = visit
        made = visitor.view("/", "/cart" if reached else "/tents").get("offer")
        if "offered" in reached:
            answer = "offerAccepted" if "accepted" in reached else "offerDeclined" if "declined" in reached else None
            visitor.respond(made, answer)
        if "engaged" in reached:
            centre.visitor(engagement.deployment, visit=made["visit"]).say("Hello")
        if buys:
            visitor.send(event("purchase", total="10"))

    with ThreadPoolExecutor(20) as pool:
        list(pool.map(play, [engagement.visitor() for _ in visits], visits))

    assert stages(engagement, offer) == Counter(stage for reached, _ in visits for stage in reached)
    assert engagement.funnel(offer)["converted"] == sum(1 for reached, buys in visits if reached and buys)
    assert len(engagement.visits()) == 100
