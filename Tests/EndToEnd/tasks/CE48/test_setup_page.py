"""The administration of case systems."""

from playwright.sync_api import expect

from support.admin_page import confirm, save
from support.browser import PHONE, assert_accessible
from support.receiver import Reply


def test_the_page_tests_the_connection_fixes_queues_and_shows_requests(centre, people, cases, receiver):
    cases.create("CS-1")
    page = people.signed_in(centre.user("Admin", ["admin"]), f"/admin{cases.path}?tab=queues")
    warning = page.get_by_text("These queues are set otherwise: Cases and Escalations.")
    expect(warning).to_be_visible()
    expect(page.get_by_role("row", name="CS-1")).to_contain_text("Queued")
    assert_accessible(page)

    page.get_by_role("button", name="Fix queues").click()
    confirm(page)
    expect(warning).to_be_hidden()
    queue = centre.admin.get(f"/queues/{cases.queues['Cases']}")
    assert (queue["declineAction"], queue["declineReturn"]) == ("notResponding", "front")
    for status, result in {401: "failed", 200: "was delivered"}.items():
        receiver.respond = lambda _, status=status: Reply(status)
        page.get_by_role("button", name="Test connection").click()
        expect(page.get_by_text(f"The test callback {result}: HTTP {status}")).to_be_visible()


def test_a_long_map_is_searched_by_the_names_that_it_shows(centre, people, cases):
    others = [{"external": f"Level {n}", "queue": centre.queue(f"Level {n}")} for n in range(25)]
    cases.configure(queues=[{"external": "00G1", "queue": centre.queue("Lost & found")}, *others])
    page = people.signed_in(centre.user("Admin", ["admin"]), f"/admin{cases.path}?tab=queues")

    page.get_by_label("Find a row").fill("lost & f")

    expect(page.get_by_role("group", name="Row 1", exact=True)).to_be_visible()
    expect(page.get_by_label("Queue in Tandem")).to_have_count(1)


def test_an_administrator_creates_a_case_system_and_cancels_a_request(centre, people, cases, receiver):
    page = people.signed_in(centre.user("Admin", ["admin"]), "/admin/case-systems", viewport=PHONE, color_scheme="dark")
    page.get_by_role("link", name="New case system").click()
    for label, value in {
        "Name": centre.id("Desk"),
        "Callback URL": receiver.url,
        "Signing secret": receiver.secret,
    }.items():
        page.get_by_label(label, exact=True).fill(value)
    page.get_by_label("API client").select_option(cases.client.id)
    page.get_by_role("tab", name="Queues").click()
    page.get_by_role("button", name="Add row").click()
    page.keyboard.type("Level 1")
    page.get_by_label("Queue in Tandem").select_option(cases.queues["Cases"])
    save(page)
    expect(page.get_by_text("These queue members are not mapped")).to_contain_text("Caseworker ann and Caseworker bob")

    path = f"/case-systems/{centre.id('Desk')}"
    centre.admin.post(f"{path}/requests", {"externalId": "CS-1", "kind": "chat", "queue": "Level 1"})
    page.get_by_role("button", name="CS-1").click()
    expect(page.get_by_role("dialog")).to_contain_text("routing.updated Delivered")
    assert_accessible(page)
    for title in ("CS-1", "Cancel CS-1?"):
        page.get_by_role("dialog", name=title).get_by_role("button", name="Cancel request").click()
    expect(page.get_by_role("row", name="CS-1")).to_contain_text("Cancelled")
    centre.admin.delete(path)
