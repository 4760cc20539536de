"""CE11's checks of a commercial do-not-call service, weekly limits and recorded consent."""

import pytest
from playwright.sync_api import expect

from support.action_flow import open_alerts
from support.browser import assert_accessible
from support.consent_records import WORDING, Purpose
from support.contact_pages import ContactPages
from support.desktop_page import DesktopPage
from support.dialer import AT_ONCE
from support.dncscrub import KEY, REGISTERED, WIRELESS, DNCScrub, american_numbers
from support.fixtures import own_stack
from support.flow_runs import Chatter, publish_flow, step
from support.import_screen import ImportScreen
from support.waiting import until, until_equal

stack = own_stack(voice=True, test_clock=True)


@pytest.fixture
def pages(centre, people):
    return ContactPages(people.signed_in(centre.user("Ada", ["admin"]), "/outbound/do-not-contact/~new"))


def test_CE11_check_17_a_campaign_checks_a_commercial_service(stack, centre, calls, dialer, outbound, pages):
    calls.route(dialer.carrier, name="America", pattern=r"\+1\d+")
    clean, registered, mobile, holiday = numbers = american_numbers(4)
    with DNCScrub(outbound) as service:
        service.results = {registered: REGISTERED, mobile: WIRELESS, holiday: {"DoNotCallToday": "1"}}
        pages.field("Name").fill(name := centre.id("National"))
        # A shared list would apply to the campaigns of later tests.
        pages.field("Division").fill(centre.division)
        pages.field("Service").select_option("DNCScrub by DNC.com")
        pages.field("API key").fill(KEY)
        pages.page.get_by_label("Project ID").fill("SHOP")
        pages.page.get_by_label("Ask the provider before agents' calls").uncheck()
        pages.page.get_by_text("Advanced", exact=True).click()
        pages.page.get_by_label("Another address of DNCScrub").fill(f"{service.url}/app/main/rpc/scrub")
        assert_accessible(pages.page)
        pages.create()
        [stored] = centre.admin.get("/do-not-contact-lists", q=name)["items"]
        service.fault = "down"

        campaign = dialer.campaign(numbers, doNotContactLists=[stored["id"]]).start()

        [alert] = until(lambda: open_alerts(centre), "an alert")
        assert alert["detail"].startswith(f'The provider of "{name}" cannot be asked')
        assert (dialer.dialled(), campaign.attempts()) == ([], [])
        service.fault = None
        campaign.wait_results(busy=1, doNotContact=2)
        until_equal(
            lambda: [one["contact"]["values"]["phone"] for one in campaign.contacts(state="waiting")], [holiday]
        )
        assert dialer.dialled() == [clean] and service.requests[-1].json["projId"] == "SHOP"

        pages.page.get_by_role("tab", name="Provider's answers").click()
        answers = pages.rows("Provider's answers")
        expect(answers).to_have_count(4)
        expect(answers.filter(has_text=registered)).to_contain_text("On a do-not-call list (National (USA) 2003-06-01)")
        expect(answers.filter(has_text=clean)).to_contain_text(f"Campaign {campaign.id}")
        assert_accessible(pages.page)

        del service.results[holiday]
        stack.advance(hours=25)
        campaign.wait_complete()
    assert dialer.dialled() == [clean, holiday]


def test_CE11_check_18_attempts_are_limited_over_seven_days(stack, dialer, outbound):
    home, mobile = dialer.numbers(2)
    both = outbound.contact_list([{"phone": home, "mobile": mobile}], "Both", types={"mobile": "phone"})
    dialer.campaign(both, name="Earlier").start().wait_complete()
    stack.advance(hours=3 * 24)
    limits = {"perContact": 3, "perPersonPerWeek": 2}

    campaign = dialer.campaign([mobile], dialing=AT_ONCE, limits=limits).start()

    until_equal(campaign.reasons, {mobile: "weeklyLimit"})
    assert dialer.dialled() == [home, mobile]
    # The window rolls: only the first attempt has left it.
    stack.advance(hours=4 * 24 + 1)
    campaign.wait_results(busy=2)
    until_equal(campaign.reasons, {mobile: "weeklyLimit"})
    assert dialer.dialled() == [home, mobile, mobile]


def test_CE11_check_18_a_campaign_requires_recorded_consent(centre, people, dialer, outbound, pages):
    purpose, queue = Purpose(centre), centre.queue("Service")
    by_api, by_file, by_flow, by_agent, revoked, expired, texts_only = numbers = dialer.numbers(7)
    purpose.record(by_api, "voice")
    purpose.record(revoked, "voice")
    purpose.record(revoked, "voice", action="revoked")
    purpose.record(expired, "voice", time="2020-01-01T00:00:00Z", expiresAt="2021-01-01T00:00:00Z")
    purpose.record(texts_only, "sms")
    campaign = dialer.campaign(numbers, consentPurpose=purpose.id, alwaysRunning=True).start()
    campaign.wait_results(busy=1, noConsent=6)

    pages.page.goto(f"/outbound/consent-records?purpose={purpose.id}")
    file = (
        f"Phone,Channel,Purpose,Consent date,Source,Name\n{by_file},call,{purpose.id},2024-05-17,Trade fair,Kim Roe\n"
    )
    ImportScreen(pages.page).open().choose(file).run().expect_result().done()

    ask = step("ask", "ask", text="Which number may we call?", saveAs="number", invalid="agent")
    save = step("save", "consent", purpose=purpose.id, channel="voice", address="{{number}}", failure="agent")
    save["verified"] = True
    customer = Chatter(centre, flow := publish_flow(centre, ask, save, step("agent", "transfer", queue=queue)), queue)
    customer.answer(by_flow)
    ann = centre.agent("Ann Lee", queue)
    desktop = DesktopPage(people.signed_in(ann)).go_on_queue()
    desktop.accept_offer()
    desktop.more("Consent to campaigns")
    dialog = desktop.page.get_by_role("dialog", name="Consent to campaigns")
    expect(dialog).to_contain_text(f"Valid Offers · Phone · {by_flow}")
    expect(dialog).to_contain_text(WORDING)
    dialog.get_by_label("Number or address").fill(by_agent)
    dialog.get_by_role("checkbox", name="Phone").check()
    dialog.get_by_label("The customer's decision").select_option("Gives consent")
    assert_accessible(desktop.page)
    dialog.get_by_role("button", name="Save").click()

    until_equal(lambda: sorted(dialer.dialled()), sorted([by_api, by_file, by_flow, by_agent]))
    details = {one["contact"]["values"]["phone"]: one["detail"] for one in campaign.contacts(reason="noConsent")}
    assert {number: detail.split('" ')[1] for number, detail in details.items()} == {
        revoked: "was revoked.",
        expired: "has expired.",
        texts_only: "is not recorded.",
    }
    evidence = [(one["recordedBy"], one["evidence"], one["conversation"]) for one in purpose.records(by_flow)]
    evidence += [(one["recordedBy"], one["evidence"], one["conversation"]) for one in purpose.records(by_agent)]
    assert evidence == [(by, WORDING, customer.conversation) for by in (f"flow:{flow}", f"user:{ann.id}")]
    expect(pages.rows("Consent records").filter(has_text=by_file)).to_contain_text("Trade fair")
    assert_accessible(pages.page)

    pages.button(f"Revoke the consent of {by_file}").click()
    pages.field("Source").fill("Letter")
    pages.submit("Record")
    assert purpose.statuses(by_file) == ["revoked"]
