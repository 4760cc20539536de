"""A mailbox's presets, and the test of its servers before it is saved."""

from playwright.sync_api import expect

from support.admin_page import save
from support.api import pointers
from support.browser import assert_accessible
from support.providers.mail import PASSWORD, Mail


def new_mailbox(centre, people, address):
    page = people.signed_in(centre.user("Ada Novak", ["admin"]), "/admin/channels/mailboxes/~new")
    page.get_by_label("Address", exact=True).fill(address)
    return page


def test_a_preset_fills_in_the_servers_and_asks_for_one_password(centre, people):
    page = new_mailbox(centre, people, centre.email("help"))
    page.get_by_label("Another provider").select_option("iCloud")
    page.get_by_role("button", name="Test these settings").click()
    password = page.get_by_label("Password", exact=True)
    expect(password).to_have_attribute("aria-invalid", "true")
    expect(page.get_by_label("Host").first).to_be_hidden()
    assert_accessible(page)

    password.fill("for-icloud")
    page.get_by_text("Servers and folder").click()
    outgoing = page.get_by_role("group", name="Outgoing server").first
    expect(outgoing.get_by_label("Host")).to_have_value("smtp.mail.me.com")
    expect(outgoing.get_by_label("Security")).to_have_value("startTls")
    page.get_by_label("Another provider").select_option("Fastmail")
    expect(password).to_have_value("")


def test_the_servers_are_tested_before_anything_is_saved(centre, people):
    queue = centre.queue()
    with Mail(centre) as mail:
        server = mail.settings()["smtp"]
        page = new_mailbox(centre, people, mail.address)
        page.get_by_role("switch", name="Outgoing server").check()
        page.get_by_label("Host").fill(server["host"])
        page.get_by_label("Port", exact=True).fill(str(server["port"]))
        page.get_by_label("Security").select_option("none")
        page.get_by_label("SMTP password").fill("wrong")
        test = page.get_by_role("button", name="Test these settings")
        test.click()
        expect(page.get_by_text("The test failed")).to_be_visible()
        page.get_by_label("SMTP password").fill(PASSWORD)
        expect(page.get_by_text("The test failed")).to_be_hidden()
        test.click()
        expect(page.get_by_text("The SMTP server accepts")).to_be_visible()
        assert mail.address not in [each["address"] for each in centre.admin.get("/mailboxes", q=mail.address)["items"]]
        assert mail.outbox == []

        page.get_by_label("Name", exact=True).fill(mail.id)
        page.get_by_label("Queue", exact=True).select_option(queue)
        save(page)
        # It has no division, so the agents of later tests would be offered it.
        mail.callback(centre.admin.delete, f"/mailboxes/{mail.id}")
        assert centre.admin.get(f"/mailboxes/{mail.id}")["smtp"]["port"] == server["port"]


def test_a_saved_password_is_used_only_for_its_own_server(centre):
    with Mail(centre) as mail, Mail(centre, "Other") as other:
        mail.connect(centre.queue())
        saved = {"mailbox": mail.id, "address": mail.address}

        assert centre.admin.post("/mailbox-tests", saved | {"smtp": mail.settings()["smtp"]})["succeeded"]
        elsewhere = centre.admin.request("POST", "/mailbox-tests", saved | {"smtp": other.settings()["smtp"]})
        assert pointers(elsewhere) == ["/smtpPassword"]
