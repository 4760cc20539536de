"""Sites, segments, outcomes and action maps that the server must refuse."""

from support.api import pointers, refused
from support.engagement import condition, on

CART = {"events": [on("pageView", path="/cart")]}


def put(engagement, kind, **fields):
    centre = engagement.centre
    place = {"allowedOrigins": [centre.origin]} if kind == "tracking-sites" else {"site": engagement.site}
    document = {"name": "Bad", "division": centre.division} | place | fields
    return centre.admin.request("PUT", f"/{kind}/{centre.id('bad')}", document)


def test_each_mistake_is_named_at_its_field(engagement, crm):
    content = {"action": "content", "trigger": CART}
    chat = {"action": "chat", "trigger": CART, "queue": engagement.queue}
    lead = {"action": "lead", "trigger": CART, "dataAction": crm.case_action()}
    given = [{"input": "contactId", "source": "email"}, {"input": "subject", "source": "page"}]
    score = {"outcome": engagement.outcome()}
    route = {"conditions": [condition("customer.segment", "gold")], "queue": engagement.queue}
    mistakes = {
        "tracking-sites": [
            ("/allowedOrigins/0", {"allowedOrigins": ["https://shop.example/cart"]}),
            ("/cookieDomain", {"cookieDomain": "shop.example; Secure"}),
            ("/deployment", {"deployment": "missing"}),
            ("/keepDays", {"keepDays": 401}),
        ],
        "visitor-segments": [
            ("/pattern", {}),
            ("/site", {"site": "missing", "pattern": [on("search")]}),
            ("/attributes/0/field", {"attributes": [condition("shoeSize", "9")]}),
            ("/attributes/0/value", {"attributes": [condition("pageViews", "many", "atLeast")]}),
            ("/endsWith", {"attributes": [condition("device", "mobile")], "endsWith": [on("purchase")]}),
        ],
        "site-outcomes": [("/reachedBy", {"reachedBy": []}), ("/reachedBy/0/event", {"reachedBy": [on("a b")]})],
        "action-maps": [
            ("/trigger", content | {"trigger": {}}),
            ("/trigger/outcome", content | {"trigger": {"scoreDrop": 0.2}}),
            ("/trigger/maximumScore", content | {"trigger": score | {"minimumScore": 0.6, "maximumScore": 0.4}}),
            ("/trigger/segments/0", content | {"trigger": {"segments": ["missing"]}}),
            ("/link", content | {"link": "javascript:alert(1)"}),
            ("/link", content | {"link": "//other.example"}),
            ("/goal", content | {"controlPercent": 10}),
            ("/endsAt", content | {"startsAt": "2030-01-02T00:00:00Z", "endsAt": "2030-01-01T00:00:00Z"}),
            ("/queue", content | {"action": "chat"}),
            ("/queue", chat | {"queue": "missing"}),
            ("/routes/0/queue", chat | {"routes": [route | {"queue": "missing"}]}),
            ("/flow", chat | {"action": "bot"}),
            ("/flow", chat | {"action": "bot", "flow": "missing"}),
            ("/dataAction", lead | {"dataAction": "missing"}),
            ("/inputs", lead | {"inputs": given[:1]}),
            ("/inputs/2/input", lead | {"inputs": [*given, {"input": "colour", "source": "name"}]}),
        ],
    }

    for kind, cases in mistakes.items():
        for pointer, fields in cases:
            assert pointers(put(engagement, kind, **fields)) == [pointer], fields


def test_parts_stay_within_their_site_and_division(engagement, other_centre):
    segment, outcome = engagement.segment(), engagement.outcome()
    engagement.track("Blog", deployment=None)

    foreign = put(engagement, "action-maps", action="content", trigger={"segments": [segment]}, goal=outcome)
    without_widget = put(engagement, "action-maps", action="chat", trigger=CART, queue=engagement.queue)
    elsewhere = put(engagement, "site-outcomes", reachedBy=[on("purchase")], division=other_centre.division)

    assert pointers(foreign) == ["/goal", "/trigger/segments/0"]
    assert pointers(without_widget) == ["/action"]
    assert pointers(elsewhere) == ["/site"]


def test_what_is_in_use_cannot_be_deleted(engagement, centre):
    segment, outcome = engagement.segment(), engagement.outcome()
    action_map = engagement.action_map(trigger={"segments": [segment]}, goal=outcome)
    used = [f"/visitor-segments/{segment}", f"/site-outcomes/{outcome}", f"/tracking-sites/{engagement.site}"]

    for path in used:
        refused(centre.admin.request("DELETE", path), 409)

    for path in [f"/action-maps/{action_map}", *used]:
        centre.admin.delete(path)
