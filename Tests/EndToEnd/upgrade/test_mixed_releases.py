"""An instance of the previous release keeps running beside an upgraded one, before the version floor is raised."""

import pytest
from playwright.sync_api import expect

from support.api import Api
from support.browser import People
from support.centre import Centre
from support.desktop_page import DesktopPage
from support.instance import Instance
from support.outbound import Campaign, Outbound
from support.postgres import Postgres
from support.previous_release import OldInstance, OldStack, needs_old_programs
from support.providers.smpp import Smsc
from support.sockets import EventSocket
from support.visitor import message
from support.waiting import until_equal
from support.widget_page import WidgetPage

pytestmark = needs_old_programs


@pytest.fixture(scope="module")
def stack(tmp_path_factory):
    with OldStack(tmp_path_factory.mktemp("programs")) as stack:
        stack.upgrade("n1")
        yield stack


@pytest.fixture
def mixed(stack, site):
    outbound = {"allowedNetworks": ["127.0.0.1"]}
    with (
        Postgres() as postgres,
        OldInstance(stack, database={"url": postgres.url}, outbound=outbound) as old,
        Instance(stack, database={"url": postgres.url}, outbound=outbound) as new,
        Centre(stack, site.origin, new.url) as centre,
    ):
        yield postgres, old, new, centre


def test_a_message_that_is_repeated_across_releases_and_an_outage_is_posted_once(mixed):
    postgres, old, new, centre = mixed
    chat = centre.chat()
    at_old = Api(old.url, chat.visitor.token, centre.origin)
    with_old_token = Api(new.url, at_old.get("/widget/status")["token"], centre.origin)
    before, during = message("Before"), message("During")
    first = at_old.post("/widget/messages", before)

    with postgres.stopped():
        assert chat.visitor.api.post("/widget/messages", before) == first
        assert with_old_token.post("/widget/messages", before) == first
        second = chat.visitor.api.post("/widget/messages", during)
        new.kill()

    assert at_old.post("/widget/messages", during) == second
    assert [item["text"] for item in at_old.get("/widget/messages")["items"]] == ["Hello", "Before", "During"]
    new.launch()
    new.wait_until_ready()


@pytest.mark.parametrize("at_old", ["desktop", "widget"])
def test_new_pages_chat_through_an_old_instance(mixed, browser, site, at_old):
    _, old, new, centre = mixed
    for_desktop, for_widget = (old, new) if at_old == "desktop" else (new, old)
    queue = centre.queue()
    with People(browser, for_desktop.url, site) as people:
        desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue)))
        widget = WidgetPage(people.visitor(centre.deployment(queue), via=for_widget.url)).start()
        widget.send("Hello")
        expect(desktop.page.get_by_role("list", name="My queues")).to_contain_text("1 waiting")
        desktop.go_on_queue().accept_offer()
        desktop.send("Hi")
        expect(desktop.log).to_contain_text("Read")
        widget.send("Thanks")
        desktop.expect_messages(["Hello", "Hi", "Thanks"])
        expect(widget.receipt).to_contain_text("Read")
        desktop.end()
        expect(widget.new_chat_button).to_be_visible()


def test_each_release_accepts_and_ends_the_sessions_of_the_other(mixed):
    _, old, new, centre = mixed
    sue = centre.user("Sue", ["supervisor"])
    for here, there in ((old, new), (new, old)):
        api, elsewhere = sue.sign_in(here.url), Api(there.url)
        elsewhere.http.cookies = dict(api.http.cookies)
        with EventSocket(elsewhere, "/session/events") as tab:
            tab.expect("ready")
            api.delete("/session")
            assert tab.close_code() == 4401


def test_an_old_instance_obeys_a_list_and_finishes_a_campaign_that_a_new_one_has_saved(mixed):
    _, old, new, centre = mixed
    with Smsc(centre) as smsc, Outbound(centre) as outbound:
        lea, bo = smsc.new_customer(), smsc.new_customer()
        sms, blocked = smsc.connect(centre.queue()), outbound.do_not_contact("Complaints", bo)
        saved = outbound.messaging(outbound.contact_list([lea, bo]), sms, "Sale", doNotContactLists=[blocked])
        new.kill()

        campaign = Campaign(Api(old.url, centre.stack.token("admin")), saved.id).start()

        campaign.wait_complete()
        until_equal(campaign.results, {"delivered": 1, "doNotContact": 1})
        assert [sent.to for sent in smsc.sent()] == [lea]
        new.launch()
        new.wait_until_ready()


def test_a_new_instance_stores_only_campaigns_and_results_that_an_old_one_can_read(mixed):
    _, old, _, centre = mixed
    with Smsc(centre) as smsc, Outbound(centre) as outbound:
        lea, queue = smsc.new_customer(), centre.queue()
        contacts = outbound.contact_list([lea, lea])

        calling = outbound.calling(contacts, "progressive", {"detectsMachines": None}, queue=queue)

        at_old = Api(old.url, centre.stack.token("admin"))
        assert Campaign(at_old, calling.id).status()["state"] == "off"
        known = at_old.get("/openapi.json")["components"]["schemas"]["CampaignContact"]["properties"]["reason"]
        # It would write to both contacts.
        old.kill()

        reasons = (
            outbound.messaging(contacts, smsc.connect(queue), "Sale").start().wait_complete()["contacts"]["reasons"]
        )

        assert (reasons.get("filtered"), [sent.to for sent in smsc.sent()]) == (1, [lea])
        assert all(repr(reason) in str(known) for reason in reasons)
