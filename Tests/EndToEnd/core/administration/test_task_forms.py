"""What the forms of all kinds share: generated IDs, Advanced, pickers, and a review only where it matters."""

import re

import pytest
from playwright.sync_api import expect

from support.admin_page import advanced, confirm, enter_id, save, submit
from support.browser import assert_accessible

GENERATED_FORM, OWN_FORM = "/admin/labels", "/outbound/do-not-contact"


@pytest.fixture
def page(centre, people):
    return people.signed_in(centre.user("Ada Novak", ["admin"]), "about:blank")


def start(page, path, name):
    page.goto(f"{path}/~new")
    page.get_by_label("Name", exact=True).fill(name)


def created_id(page):
    expect(page).not_to_have_url(re.compile("~new"))
    return page.url.rpartition("/")[2]


@pytest.mark.parametrize("path", ["/admin/wrap-up-codes", OWN_FORM])
def test_an_id_is_generated_for_any_name_and_never_replaces_a_document(centre, page, path):
    name, ids = centre.id("Café"), []
    for each in (name, name, "返品"):
        start(page, path, each)
        expect(page.get_by_label("ID", exact=True)).to_be_hidden()
        submit(page)
        ids.append(created_id(page))
    assert ids[1] == f"{ids[0]}-2" and re.fullmatch("[0-9a-f]{8}", ids[2])
    expect(page.get_by_text(ids[2])).to_have_count(0)

    start(page, path, "Another")
    enter_id(page, ids[0])
    page.get_by_text("Advanced", exact=True).click()
    submit(page)
    expect(page.get_by_label("ID", exact=True)).to_be_focused()
    expect(page.get_by_label("ID", exact=True)).to_have_accessible_description(re.compile("in use"))
    assert_accessible(page)


def test_advanced_opens_for_an_error_in_one_of_its_fields(centre, page, receiver):
    webhook = centre.create("webhooks", **receiver.document())
    page.goto(f"/admin/webhooks/{webhook}")
    timeout = page.get_by_label("Timeout")
    expect(page.get_by_label("URL")).to_be_visible()
    expect(timeout).to_be_hidden()
    advanced(page)
    timeout.fill("100000")
    page.get_by_text("Advanced", exact=True).click()
    expect(timeout).to_be_hidden()

    submit(page)

    expect(timeout).to_be_focused()


@pytest.mark.parametrize(("path", "kind"), [(GENERATED_FORM, "labels"), (OWN_FORM, "do-not-contact-lists")])
def test_a_mistyped_division_is_refused_until_it_is_added_as_new(centre, page, path, kind):
    centre.queue()
    name, typo = centre.id("Refunds"), f"{centre.division}x"
    start(page, path, name)
    division = page.get_by_label("Division")
    expect(page.locator(f"datalist option[value='{centre.division}']")).to_be_attached()
    division.fill(typo)
    submit(page)
    expect(division).to_have_accessible_description(re.compile(f"There is no division “{typo}”"))
    expect(division).to_be_focused()
    assert_accessible(page)
    assert centre.admin.request("GET", f"/{kind}/{name}").status_code == 404

    page.get_by_role("button", name="Add as new").click()
    submit(page)

    assert centre.admin.get(f"/{kind}/{created_id(page)}")["division"] == typo
    assert {"id": typo} in centre.admin.get("/divisions")["items"]


def test_a_user_of_one_division_learns_of_no_other(centre, other_centre):
    other_centre.queue()
    assert centre.user("Sue Park", ["supervisor"]).api.get("/divisions")["items"] == [{"id": centre.division}]
    assert {"id": other_centre.division} in centre.admin.get("/divisions")["items"]


def test_a_country_is_found_by_its_names_and_an_unknown_one_is_refused(centre, page):
    line = centre.create("service-lines", "Help", queue=centre.queue(), division=centre.division)
    centre.agent("Ann Lee", centre.queue())
    page.goto(f"/admin/service-lines/{line}")
    advanced(page)
    country = page.get_by_label("Country")
    for text, code in [("United Kingdom", "GB"), ("cote d'ivoire", "CI"), ("UK", "GB")]:
        country.fill(text)
        save(page)
        assert centre.admin.get(f"/service-lines/{line}")["country"] == code
    expect(country).to_have_value("United Kingdom")

    country.fill("Atlantis")
    submit(page)
    expect(country).to_have_accessible_description(re.compile("No country is called “Atlantis”"))


def test_only_a_change_with_consequences_is_reviewed(centre, page):
    review = page.get_by_role("dialog", name="Review changes")
    start(page, "/admin/queues", centre.id("Sales"))
    submit(page)
    queue = created_id(page)
    page.get_by_role("button", name="Dismiss").click()

    page.goto("/admin/web-deployments/~new")
    page.get_by_label("Site 1", exact=True).fill("shop.example")
    page.get_by_label("Queue", exact=True).select_option(queue)
    submit(page)

    expect(review).to_contain_text("has no agent")
    confirm(page)


def test_a_division_that_only_an_agent_names_is_offered(centre):
    division = centre.id("remote")
    assert {"id": division} not in centre.admin.get("/divisions")["items"]
    centre.create("agents", "Robot", division=division)
    assert {"id": division} in centre.admin.get("/divisions")["items"]


def test_a_desk_phone_and_a_provider_get_their_ids_from_their_names(centre, page):
    name, ann = centre.id("Reception"), centre.user("Ann Lee", ["businessUser"])
    start(page, "/admin/identity-providers", name)
    expect(page.get_by_text(f"/sso/{name}/callback")).to_be_visible()
    expect(page.get_by_label("ID", exact=True)).to_be_hidden()

    start(page, "/admin/desk-phones", name)
    expect(page.get_by_label("ID", exact=True)).to_be_hidden()
    page.get_by_label("Password").fill("a-long-enough-password")
    page.get_by_label("User", exact=True).select_option(ann.id)
    save(page)
    expect(page.get_by_role("main").get_by_role("code")).to_have_text(created_id(page))
