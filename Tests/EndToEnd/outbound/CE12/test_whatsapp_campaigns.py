"""Campaigns that send approved WhatsApp templates."""

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.outbound import Campaign, account_of
from support.providers.whatsapp import WhatsApp, template
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
BUTTONS = [
    {"type": "QUICK_REPLY", "text": "Call me"},
    {"type": "URL", "text": "Shop", "url": "https://shop.example/{{1}}"},
    {"type": "COPY_CODE", "example": "SAVE10"},
]


@pytest.fixture
def whatsapp(centre):
    with WhatsApp(centre) as whatsapp:
        parts = {
            "before": [{"type": "HEADER", "format": "TEXT", "text": "News from {{city}}"}],
            "after": [{"type": "BUTTONS", "buttons": BUTTONS}],
        }
        whatsapp.templates = [
            template("sale", "Hello {{1}}, our sale has begun."),
            template("parcel", "Hello {{1}}, your parcel has left.", category="UTILITY"),
            template("offer", "Hello {{first_name}}, you save {{saving}}.", **parts),
            template("offer", "Hallo {{first_name}}, Sie sparen {{saving}}.", language="de", **parts),
            template("poster", "Look.", before=[{"type": "HEADER", "format": "IMAGE"}]),
            template("draft", "Soon.", status="PENDING"),
        ]
        yield whatsapp.connect(centre.queue())


@pytest.fixture
def campaign_for(outbound, whatsapp):
    def create(numbers, name="sale", values=None, title="Sale", **fields):
        contacts = outbound.contact_list([{"phone": number, "name": "Ann"} for number in numbers], name=title)
        approved = {"name": name, "language": "en_US", "values": {"1": "{{name}}"} if values is None else values}
        messaging = {"account": account_of(whatsapp), "approvedTemplate": approved, "perMinute": 3000}
        return outbound.campaign(contacts, title, messaging=messaging, **fields)

    return create


def newest(whatsapp, number):
    return [sent for sent in whatsapp.sent() if sent.to == number][-1]


def test_CE12_check_15_a_campaign_sends_an_approved_template_and_a_tap_reaches_an_agent(
    centre, people, outbound, whatsapp
):
    ann, bob, cem, nameless, listed, stopped = numbers = [whatsapp.new_customer() for _ in range(6)]
    names = ["Ann", "Bob\n Ray", "Cem", "", "Eve", "Flo"]
    rows = [{"phone": phone, "firstName": name, "town": "Köln"} for phone, name in zip(numbers, names, strict=True)]
    contacts, complaints = outbound.contact_list(rows), outbound.do_not_contact("Complaints", listed)
    centre.admin.post("/consents", {"channel": "whatsapp", "address": stopped, "state": "optedOut"})
    page = people.signed_in(centre.user("Ada", ["admin"]), "/outbound/campaigns/~new")

    def field(label):
        return page.get_by_label(label, exact=True)

    field("Name").fill(centre.id("Offer"))
    field("Contact list").select_option(contacts)
    field("Channel").select_option("whatsapp")
    field("WhatsApp number").select_option(account_of(whatsapp))
    offered = ["offer (de)", "offer (en_US)", "parcel (en_US)", "poster (en_US)", "sale (en_US)"]
    expect(field("Template").get_by_role("option")).to_contain_text(["Choose", *offered])
    expect(field("Template").get_by_role("option")).to_have_count(6)
    field("Template").select_option("offer (en_US)")
    expect(page.get_by_text("cannot start without a value for: Header {{city}}, Body {{saving}}")).to_be_visible()
    field("Header {{city}}").select_option(label="town")
    field("End of the link of button 2").select_option(label="town")
    for label, text in [("Body {{saving}}", "20 %"), ("Code of button 3", "TENT20")]:
        field(label).select_option("text")
        field(f"{label}: text").fill(text)
    field("Template").select_option("offer (de)")
    expect(page.get_by_role("figure", name="Preview")).to_contain_text("Hallo Ann, Sie sparen 20 %.")
    field("Opt-outs go on").select_option(complaints)
    page.get_by_role("checkbox", name="Contact people at any hour").check()
    assert_accessible(page)
    page.get_by_role("button", name="Create", exact=True).click()
    page.get_by_role("switch").click()

    campaign = Campaign(centre.admin, centre.id("Offer"))
    campaign.wait_results(sent=3, missingValue=1, doNotContact=1, optedOut=1)
    assert whatsapp.texts(bob) == [
        "News from Köln\nHallo Bob Ray, Sie sparen 20 %.\nhttps://shop.example/K%C3%B6ln\nTENT20"
    ]
    for number, status in [(ann, "read"), (ann, "delivered"), (bob, "delivered")]:
        whatsapp.report(newest(whatsapp, number), status)
    whatsapp.report(newest(whatsapp, cem), "failed", 131026)
    campaign.wait_results(read=1, delivered=1, undelivered=1, missingValue=1, doNotContact=1, optedOut=1)
    assert "may not use WhatsApp" in campaign.attempts(result="undelivered")[0]["detail"]
    for name, count in {"Accepted": "3", "Delivered": "2", "Read": "1", "Undelivered": "1"}.items():
        expect(page.get_by_role("figure", name=name, exact=True)).to_contain_text(count)

    desktop = DesktopPage(people.signed_in(centre.agent("Kim", centre.queue()))).go_on_queue()
    tap = whatsapp.message(ann, "button", {"text": "Call me", "payload": "Call me"})
    tap["changes"][0]["value"]["messages"][0]["context"] = {"from": "4930901820", "id": newest(whatsapp, ann).id}
    whatsapp.notify(tap)
    desktop.accept_offer()
    expect(desktop.log).to_contain_text("Hallo Ann, Sie sparen 20 %.")
    desktop.expect_messages(["Call me"], "customer")
    desktop.send("I will call you now.")
    until_equal(lambda: whatsapp.texts(ann)[1:], ["I will call you now."])


def test_a_campaign_starts_only_with_an_approved_template_and_a_fitting_value_for_each_variable(
    centre, whatsapp, campaign_for
):
    numbers = [whatsapp.new_customer()]
    for name, values, cause in [
        ("draft", {}, '"draft" is not approved'),
        ("sale", {}, "{{1}} has no value"),
        ("sale", {"1": "a", "2": "b"}, "has no variable {{2}}"),
        ("poster", {"link.image": "poster.png"}, "https address"),
    ]:
        campaign = campaign_for(numbers, name, values)
        assert cause in refused(centre.admin.request("POST", f"{campaign.path}/start"), 409)["detail"]

    document = centre.admin.get(campaign.path)
    approved = {"name": "sale", "language": "en_US", "values": {"1": "{{nickname}}"}}
    for value, pointer in [(approved, "/values/1"), (None, "")]:
        body = document | {"messaging": document["messaging"] | {"approvedTemplate": value}}
        assert pointers(centre.admin.request("PUT", campaign.path, body)) == [f"/messaging/approvedTemplate{pointer}"]
    single = {"account": account_of(whatsapp), "to": numbers[0], "text": "Hi"}
    refused(centre.admin.request("POST", "/notifications", single), 409)
    assert whatsapp.sent() == []


def test_a_marketing_opt_out_is_recorded_and_stops_only_marketing(centre, whatsapp, campaign_for):
    by_receipt, at_once, in_app, resumed = numbers = [whatsapp.new_customer() for _ in range(4)]
    whatsapp.prefer(in_app, "stop")
    whatsapp.prefer(resumed, "stop", age=60)
    whatsapp.prefer(resumed, "resume")
    whatsapp.prefer(resumed, "stop", age=30)
    whatsapp.refusals[at_once] = 131050
    first = campaign_for(numbers).start()
    first.wait_results(sent=2, rejected=1, optedOut=1)
    whatsapp.report(newest(whatsapp, by_receipt), "failed", 131050)
    first.wait_results(sent=1, undelivered=1, rejected=1, optedOut=1)
    whatsapp.refusals.clear()

    entries = [centre.admin.get("/consents", q=number)["items"] for number in numbers]
    assert [[(each["channel"], each["state"]) for each in found] for found in entries] == [
        [("whatsapp-marketing", state)] for state in ["optedOut"] * 3 + ["optedIn"]
    ]
    campaign_for(numbers, title="Again").start().wait_results(sent=1, optedOut=3)
    campaign_for(numbers, "parcel", title="Parcels").start().wait_results(sent=4)


def test_a_contact_at_the_marketing_limit_gets_no_marketing_for_a_day_and_few_tries(stack, whatsapp, campaign_for):
    by_receipt, at_once = numbers = [whatsapp.new_customer() for _ in range(2)]
    whatsapp.refusals[at_once] = 131049
    campaign = campaign_for(numbers, limits={"perContact": 2}).start()
    campaign.wait_results(sent=1, limited=1)
    whatsapp.report(newest(whatsapp, by_receipt), "failed", 131049)
    campaign.wait_results(limited=2)

    other = campaign_for(numbers, title="Other").start()
    until_equal(other.reasons, dict.fromkeys(numbers, "limited"))
    other.stop()
    assert campaign.status()["contacts"]["states"] == {"waiting": 2}

    stack.advance(hours=24, minutes=1)
    campaign.wait_results(limited=3, sent=1)
    campaign.wait_complete()
    assert campaign.reasons() == {by_receipt: "sent", at_once: "attemptLimit"}


@pytest.mark.parametrize(("code", "cause"), [(132015, "paused the template"), (131048, "131048")])
def test_a_paused_template_or_a_messaging_limit_holds_the_campaign_and_loses_no_contact(
    stack, centre, outbound, whatsapp, campaign_for, code, cause
):
    def problem():
        return campaign.status().get("problem") or ""

    first, *others = numbers = [whatsapp.new_customer() for _ in range(3)]
    campaign = campaign_for([first], alwaysRunning=True).start()
    campaign.wait_results(sent=1)
    whatsapp.refusals |= dict.fromkeys(numbers, code)
    whatsapp.report(newest(whatsapp, first), "failed", code)
    until(lambda: cause in problem(), "the problem")
    outbound.add(campaign.status()["list"], [{"phone": number, "name": "Bo"} for number in others])
    until_equal(lambda: campaign.status()["contacts"]["processed"], 0)
    stack.advance(minutes=6)
    until(lambda: whatsapp.refused, "a further try")

    if code == 132015:
        until_equal(lambda: campaign.status()["contacts"]["states"], {"ready": 3})
        whatsapp.templates[0]["status"] = "PAUSED"
        stack.advance(minutes=6)
        until(lambda: "is not approved" in problem(), "the template's state")
        whatsapp.templates[0]["status"] = "APPROVED"
    whatsapp.refusals.clear()
    centre.admin.post(f"{whatsapp.path}/resume")
    stack.advance(minutes=20)

    until_equal(campaign.reasons, dict.fromkeys(numbers, "sent"))
    assert [len(whatsapp.texts(number)) for number in numbers] == [2, 1, 1]


def test_a_header_image_that_meta_cannot_fetch_holds_the_campaign_and_loses_no_contact(
    stack, centre, whatsapp, campaign_for
):
    def alerts():
        return [item["detail"] for item in centre.admin.get("/alerts")["items"] if campaign.id in item.get("link", "")]

    cause = "Downloading media from weblink failed with http code 404, status message Not Found"
    *others, unlucky = numbers = [whatsapp.new_customer() for _ in range(3)]
    campaign = campaign_for(numbers, "poster", {"link.image": "https://shop.example/poster.png"}).start()
    for rounds in [1, 2]:
        until_equal(lambda: len(whatsapp.sent()), 3 * rounds)
        campaign.wait_complete()
        for number in numbers:
            whatsapp.report(newest(whatsapp, number), "failed", 131053, cause)
        campaign.wait_results(withdrawn=3 * rounds)
        assert campaign.status()["contacts"]["states"] == {"ready": 3}
        assert alerts() == [f"WhatsApp cannot fetch or use the file. Meta error 131053: {cause}"]
        stack.advance(minutes=6)

    # Once others get theirs, the file that still fails is that contact's own.
    campaign.wait_results(withdrawn=6, sent=3)
    for number in others:
        whatsapp.report(newest(whatsapp, number), "delivered")
    campaign.wait_results(withdrawn=6, delivered=2, sent=1)
    whatsapp.report(newest(whatsapp, unlucky), "failed", 131053, cause)
    campaign.wait_results(withdrawn=6, delivered=2, undelivered=1)
    campaign.wait_complete()
    assert alerts() == []
