"""The web app as an installed app."""

import json
import struct

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.relay import Relay
from support.team import TeamChat, colleagues
from support.team_page import TeamPage
from support.waiting import until_equal

# The headless shell can install nothing, so these are the parts of an installed app on a phone that it lacks.
INSTALLED_ON_A_PHONE = """
const match = matchMedia.bind(window);
window.matchMedia = (query) => match(query === "(display-mode: standalone)" ? "all" : query);
navigator.setAppBadge = async (count) => { window.badge = count; };
document.hasFocus = () => false;
window.Notification = class { static permission = "granted"; constructor() { throw new TypeError(); } };
ServiceWorkerRegistration.prototype.showNotification = async (title, { body }) => { window.shown = [title, body]; };
ServiceWorkerRegistration.prototype.getNotifications = async () => [];
"""


def test_chromium_accepts_the_manifest_and_the_menu_explains_the_installation(centre, people):
    page = people.signed_in(centre.user("Ann Lee", ["businessUser"]), "/team")

    parsed = page.context.new_cdp_session(page).send("Page.getAppManifest")

    assert parsed["errors"] == [] and parsed["manifest"]["display"] == "kStandalone"
    icons = {icon["type"]: page.request.get(icon["src"]) for icon in json.loads(parsed["data"])["icons"]}
    assert [icon.headers["content-type"] for icon in icons.values()] == list(icons)
    assert struct.unpack(">II", icons["image/png"].body()[16:24]) == (512, 512)
    TeamPage(page).choose("Ann Lee", "Install the app")
    expect(page.get_by_role("dialog")).to_contain_text("Add to Home Screen")
    assert_accessible(page)
    assert page.evaluate("navigator.serviceWorker.getRegistrations()") == []


def test_the_installed_app_has_a_badge_notifications_and_an_offline_page(centre, people, stack):
    ann, ben = colleagues(centre, "Ann Lee", "Ben Ito")
    with Relay(stack.port) as network:
        page = people.signed_in(ann, "about:blank", base_url=network.url)
        page.add_init_script(INSTALLED_ON_A_PHONE)
        page.goto("/team")
        expect(page.get_by_text("No chats yet")).to_be_visible()

        TeamChat(ben, ann).send(ben, "Hello")

        until_equal(lambda: page.evaluate("[window.badge, window.shown]"), [1, ["Ben Ito", "Hello"]])
        network.cut()
        page.reload()
        expect(page.get_by_role("heading", name="Tandem cannot be reached")).to_be_visible()
        network.restore()
        page.get_by_role("link", name="Try again").click()
        expect(TeamPage(page).chats).to_have_count(1)
        assert page.evaluate("caches.keys()") == []
