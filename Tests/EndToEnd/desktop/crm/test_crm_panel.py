"""A CRM connector's panel, in stand-ins for the vendors' pages."""

from types import SimpleNamespace

import httpx
import pytest
from playwright.sync_api import expect

from support.api import refused
from support.app_language import translated
from support.crm_vendors import PEOPLE
from support.crms.connector import Connector, CrmPage, start_chat, wrap_up
from support.crms.servers import ALL, Dynamics, Salesforce, ServiceNow, Zendesk
from support.waiting import until, until_equal

NEW_RECORDS = {
    Salesforce: "new Contact new+1@example.com",
    Dynamics: "new contact new+1@example.com",
    Zendesk: "new ticket",
    ServiceNow: "new customer_contact email=new+1@example.com",
}


@pytest.fixture
def stand_in():
    return Salesforce


@pytest.fixture
def shop(centre, stand_in):
    code = centre.wrap_up_code("Solved")
    queue = centre.queue(wrapUpCodes=[code])
    ann = centre.agent("Ann Lee", queue)
    with stand_in() as crm, Connector(centre, crm, queue) as connector:
        if stand_in is Zendesk:
            crm.agent = give_address(centre, ann)
        yield SimpleNamespace(crm=crm, connector=connector, queue=queue, ann=ann, code=code)


def give_address(centre, user):
    address, path = centre.email(user.id), f"/users/{user.id}"
    stored = centre.admin.get(path)
    centre.admin.put(
        path, {key: stored[key] for key in ("username", "name", "roles", "divisions")} | {"email": address}
    )
    return address


def presences_set(shop, crm):
    return shop.crm.statuses_set if isinstance(shop.crm, Zendesk) else crm.value("presencesSet")


def on_queue(people, shop):
    crm = CrmPage(shop.crm, people.anonymous()).sign_in(shop.ann)
    shop.ann.go_on_queue()
    return crm


def finish(centre, shop, chat):
    shop.ann.api.post(f"/conversations/{chat}/end")
    wrap_up(centre, shop.ann, chat, shop.code)


@pytest.mark.parametrize("stand_in", ALL)
def test_the_agent_chooses_among_several_contacts_and_an_unknown_one_opens_a_new_record(centre, people, shop, stand_in):
    crm = on_queue(people, shop)
    shared = start_chat(centre, shop.queue, phone=PEOPLE[1][2])
    crm.accept()

    crm.desktop.get_by_role("button", name="Bob Lee").click()

    expect(crm.record).to_have_text(shop.crm.contact_id(2))
    assert crm.value("timesShown") > 0
    finish(centre, shop, shared)
    assert shop.connector.logged()[0].contact == shop.crm.contact_id(2)

    start_chat(centre, shop.queue, email="new+1@example.com")
    crm.accept()
    expect(crm.record).to_have_text(NEW_RECORDS[stand_in])
    assert len(crm.value("opened")) == 2


def test_a_reload_a_second_tab_and_a_closed_browser_log_once(centre, people, shop):
    crm = on_queue(people, shop)
    chat = start_chat(centre, shop.queue, email=PEOPLE[0][1])
    crm.accept()
    expect(crm.record).to_have_text(shop.crm.contact_id(0))

    crm.page.reload()
    crm.wait_for_desktop()
    second = CrmPage(shop.crm, crm.page.context.new_page()).sign_in(shop.ann, has_session=True)
    shop.crm.fault = "down"
    finish(centre, shop, chat)
    shop.connector.failure()
    assert crm.value("opened") == second.value("opened") == []
    crm.page.close()
    second.page.close()
    shop.crm.fault = None

    [entry] = shop.connector.logged()
    assert entry.contact == shop.crm.contact_id(0)


def test_a_failed_search_is_shown_and_the_agent_can_work(centre, people, shop):
    crm = on_queue(people, shop)
    shop.crm.fault = "down"
    chat = start_chat(centre, shop.queue, email=PEOPLE[0][1])

    crm.accept()

    expect(crm.panel.get_by_role("alert")).to_contain_text("The CRM could not be searched. The token endpoint")
    expect(crm.desktop.get_by_role("textbox", name="Reply")).to_be_editable()
    crm.panel.get_by_role("button", name="Close").click()
    expect(crm.panel.get_by_role("alert")).to_be_hidden()
    assert centre.conversation(chat)["owner"] == shop.ann.id


@pytest.mark.parametrize("stand_in", [Dynamics, Zendesk, ServiceNow])
def test_presence_follows_in_both_directions_without_an_echo(centre, people, shop, stand_in):
    def in_tandem():
        agent = centre.admin.get(f"/agents/{shop.ann.id}")
        return agent["presence"], agent["onQueue"]

    def wait_for_crm(text):
        until(lambda: presences_set(shop, crm)[-1:] == [text], f"the CRM to show {text}")

    crm = on_queue(people, shop)
    wait_for_crm("Available")
    shop.ann.api.put(f"/agents/{shop.ann.id}/presence", {"presence": "meal", "onQueue": False})
    wait_for_crm("Away")
    writes, sent = len(presences_set(shop, crm)), []
    crm.page.on("request", lambda request: request.url.endswith("/presence") and sent.append(request.post_data_json))
    assert in_tandem() == ("meal", False)

    for text, expected in [("Available", ("available", True)), ("Offline", ("offline", False))]:
        crm.presence.select_option(text)
        until_equal(in_tandem, expected)
        expect(crm.desktop.get_by_role("button", name="Presence:")).to_contain_text("On queue" if expected[1] else text)

    assert [each["presence"] for each in sent] == ["available", "offline"]
    # ServiceNow's indicator shows every change.
    assert stand_in is ServiceNow or len(presences_set(shop, crm)) == writes


@pytest.mark.parametrize("stand_in", [Zendesk])
def test_an_agent_sets_only_their_own_status_in_zendesk(centre, other_centre, shop):
    path, body = f"{shop.connector.path}/agent-status", {"status": "available"}
    bob = centre.agent("Bob Ray", shop.queue)
    address = give_address(centre, bob)
    shop.crm.people.append(("Bob as a customer", address, None))

    assert f"no agent with the address {address}" in bob.api.request("PUT", path, body).json()["detail"]
    refused(other_centre.agent("Outsider").api.request("PUT", path, body), 404)
    assert shop.crm.statuses_set == []

    shop.ann.api.put(path, body)
    assert shop.crm.statuses_set == ["Available"]


@pytest.mark.parametrize("stand_in", [Zendesk])
def test_a_zendesk_connector_without_actions_for_the_status_names_them_at_a_refusal(people, shop):
    shop.connector.configure(findAgent=None, setStatus=None)

    crm = on_queue(people, shop)

    expect(crm.panel.get_by_role("alert")).to_contain_text("give the connector its actions for the status")


@pytest.mark.parametrize("stand_in", [Salesforce, Dynamics, Zendesk])
def test_records_open_although_the_crm_refuses_an_agent_its_options(centre, people, shop):
    shop.crm.panel += "&refusesOptions"
    crm = on_queue(people, shop)
    assert "not connected" not in crm.panel.locator("body").inner_text()

    start_chat(centre, shop.queue, {"crmId": shop.crm.contact_id(1)})
    crm.accept()

    expect(crm.record).to_have_text(shop.crm.contact_id(1))


@pytest.mark.parametrize("stand_in", [Zendesk])
def test_zendesks_background_frame_loads_the_top_bar_and_no_second_desktop(people, shop):
    shop.crm.panel = shop.crm.panel.replace("top_bar", "background")

    crm = CrmPage(shop.crm, people.anonymous())

    until(lambda: crm.value("timesShown"), "the top bar to be loaded")
    assert crm.page.frame("panel").child_frames == []


def test_only_the_panel_may_load_the_vendors_script_and_it_has_another_origin_than_the_desktop(centre, people, shop):
    connector, origin = shop.connector, shop.crm.origin
    address = f"{centre.url}/api/v1{connector.path}/panel"
    host = {"Host": connector.panel_origin.removeprefix("http://")}
    page = httpx.get(address, params={"ucilib": "https://other.example/a.js"}, headers=host, trust_env=False)
    policy = dict(each.split(" ", 1) for each in page.headers["Content-Security-Policy"].split("; "))
    assert (policy["script-src"], policy["connect-src"]) == (f"'self' {origin}", origin)
    assert (policy["frame-src"], policy["frame-ancestors"]) == (centre.url, origin)
    assert "other.example" not in page.text
    assert httpx.get(address, trust_env=False).status_code == 403
    desktop = httpx.get(f"{centre.url}/embed/{connector.document['desktop']}", trust_env=False)
    assert desktop.headers["Content-Security-Policy"].startswith("default-src 'self';")
    assert "script-src" not in desktop.headers["Content-Security-Policy"]

    panel = on_queue(people, shop).page.frame("panel")

    visible = "[document.cookie, sessionStorage.length, document.querySelector('iframe').contentDocument]"
    assert panel.evaluate(visible) == ["", 0, None]
    assert panel.page.context.cookies(connector.panel_origin) == []


def test_the_desktop_opens_without_the_vendors_script(people, shop):
    shop.crm.script_path = "/moved.js"

    crm = CrmPage(shop.crm, people.anonymous()).sign_in(shop.ann)

    expect(crm.panel.get_by_role("alert")).to_contain_text("opencti_min.js could not be loaded")


@pytest.mark.parametrize("stand_in", [Zendesk])
def test_presence_works_after_zendesk_failed_while_the_panel_loaded(people, shop):
    shop.crm.panel += "&failures=1"

    crm = on_queue(people, shop)

    until_equal(lambda: presences_set(shop, crm)[-1:], ["Available"])


def test_a_slow_search_does_not_cover_the_record_of_a_later_customer(centre, people, shop):
    crm, held = on_queue(people, shop), []
    crm.page.route("**/contact/suggestions", lambda route: held.append(route))
    first = start_chat(centre, shop.queue, email=PEOPLE[0][1])
    crm.accept()
    until(lambda: crm.value("opened") == [] and held, "the search")
    response = held[0].fetch()
    finish(centre, shop, first)
    start_chat(centre, shop.queue, {"crmId": shop.crm.contact_id(1)})
    crm.accept()
    expect(crm.record).to_have_text(shop.crm.contact_id(1))
    panel = crm.page.frame("panel")
    panel.evaluate("addEventListener('message', ({ data }) => (window.hasReply ||= data.type === 'reply'))")

    held[0].fulfill(response=response)

    until(lambda: panel.evaluate("window.hasReply"), "the search's result")
    assert crm.value("opened") == [shop.crm.contact_id(1)]


def test_a_click_while_the_desktop_loads_gets_an_answer_in_the_desktops_language(centre, people, shop):
    page, held = people.anonymous(), []
    page.add_init_script("""localStorage.setItem("tandem.language", '{"choice":"ar"}')""")
    page.route(f"{centre.url}/embed/*", lambda route: held.append(route))
    page.goto(shop.crm.origin, wait_until="domcontentloaded")
    until(lambda: page.evaluate("true") and held, "the desktop's request")
    page.evaluate("showPhone('+447700900101', '003000000000000001')")
    page.get_by_role("button", name="+447700900101").click()
    until(lambda: page.evaluate("timesShown"), "the click to reach the panel")

    held[0].continue_()

    banner = page.frame_locator("[name=panel]").get_by_role("alert")
    expect(banner).to_contain_text(translated("The number was not called.", "ar"))
    expect(banner).to_contain_text(translated("Sign in to Tandem first.", "ar"))
    expect(banner).to_have_css("direction", "rtl")


def test_a_click_while_a_signed_in_desktop_reloads_is_dialled(people, shop):
    crm, held = on_queue(people, shop), []
    crm.page.route("**/session/embed-token", lambda route: held.append(route))
    crm.page.reload()
    until(lambda: crm.page.evaluate("true") and held, "the desktop's request")
    crm.click_phone("+447700900101", shop.crm.contact_id(0))
    until(lambda: crm.value("timesShown"), "the click to reach the panel")

    with crm.page.expect_request(lambda request: request.url.endswith("/phone/calls") and request.post_data) as call:
        held[0].continue_()

    assert call.value.post_data_json["to"] == "+447700900101"


def test_a_number_with_an_extension_is_dialled_without_it(people, shop):
    crm = on_queue(people, shop)

    for number in ("+44 7700 900101 x12", "+44 7700 900101, Ext. 345"):
        with crm.page.expect_response(
            lambda each: each.url.endswith("/phone/calls") and each.request.post_data
        ) as call:
            crm.click_phone(number, shop.crm.contact_id(0))

        assert call.value.request.post_data_json["to"] == "+447700900101"
        # This stack has no phone system.
        crm.panel.get_by_role("button", name="Close").click()
