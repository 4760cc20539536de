"""The capture point editor, the import page and the log of captured tasks."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.import_screen import ImportScreen


def press(place, name):
    place.get_by_role("button", name=name, exact=True).click()


def test_an_administrator_builds_and_tries_a_capture_point(capture, centre, work, people):
    action, rules = capture.action, capture.table("level", "addPriority", ["VIP", "50"])
    page = people.signed_in(centre.user("Robin", ["admin"]), "/automation/capture-points")
    page.get_by_role("link", name="New capture point").click()
    page.get_by_label("Name", exact=True).fill(capture.id)
    page.get_by_label("Task type", exact=True).select_option(capture.worktype)
    press(page, "Add look-up")
    page.get_by_label("Data action", exact=True).select_option(action)
    page.get_by_label("Store an output…").select_option("name")
    page.get_by_label("Store name in").select_option("description")
    press(page, "Add table")
    page.get_by_label("Sample task").fill('{"name": "Trial", "account": 42}')
    table = page.get_by_label("Decision table", exact=True)

    press(page, "Run")
    expect(table).to_have_attribute("aria-invalid", "true")
    table.select_option(rules["table"])
    press(page, "Run")

    result = page.get_by_role("region", name="Dry run")
    for text in ("would be created", "Ada Lovelace", "Version 1, row 1", "Priority50"):
        expect(result).to_contain_text(text)
    assert_accessible(page)
    assert work.listed() == []
    press(page, "Create")
    expect(page.get_by_text(f"{capture.path}/tasks")).to_be_visible()
    assert capture.item(account="42")["priority"] == 50
    page.get_by_role("link", name="Capture points").click()
    expect(page.get_by_role("link", name=capture.id)).to_be_visible()
    assert_accessible(page)


def test_a_supervisor_previews_and_imports_a_file(capture, centre, work, people):
    capture.save()
    page = people.signed_in(centre.user("Jordan", ["supervisor"]), "/tasks/import")
    content = "Name;Ordered on;Amount;Colour\nCafé <b>;03/02/2031;1,5;red\nTent;;much;\n".encode("cp1252")

    screen = ImportScreen(page).open().choose(content).next()
    expect(screen.field("Format of Ordered on")).to_have_attribute("aria-invalid", "true")
    expect(screen.button("Next")).to_be_disabled()
    screen.field("Format of Ordered on").select_option("dayFirst")
    expect(screen.review().preview).to_contain_text(["2031-02-03"])
    expect(screen.warnings).to_contain_text("The column “Colour” is ignored.")
    assert_accessible(page)
    assert work.listed() == []
    screen.run()

    with page.expect_download() as download:
        page.get_by_role("link", name="Download failed rows").click()
    assert '"Tent";"";"much"' in download.value.path().read_text()
    expect(page.get_by_role("row").filter(has_text="Café <b>")).to_contain_text("Created")
    assert_accessible(page)
    assert [item["attributes"] for item in work.listed()] == [{"orderedOn": "2031-02-03", "amount": 1.5}]


def test_a_supervisor_resolves_held_tasks_and_sees_the_failure_on_the_item(capture, centre, crm, people):
    capture.save(lookups=[capture.lookup(onFailure="hold", retries=0)])
    crm.fault = "error"
    *_, last = capture.batch("name,account\nTent,42\nStove,42")
    crm.fault = None
    page = people.signed_in(centre.user("Jordan", ["supervisor"]), "/tasks/captured")

    expect(page.get_by_role("row").filter(has_text="Tent")).to_contain_text("Portal")
    page.get_by_role("link", name="Tent").click()
    expect(page.get_by_role("dialog")).to_contain_text("status 500")
    assert_accessible(page)
    press(page, "Release")
    press(page.get_by_role("dialog", name="Release"), "Release")
    page.get_by_role("link", name="Open task").click()
    expect(page.get_by_text("A look-up or table failed")).to_be_visible()
    expect(page.get_by_role("list", name="Look-ups and tables")).to_contain_text("status 500")

    page.goto("/tasks/captured")
    page.get_by_role("main").get_by_role("link", name="Review").click()
    expect(page.get_by_role("link", name="Stove")).to_be_visible()
    assert_accessible(page)
    press(page, "Retry all")
    press(page.get_by_role("dialog"), "Retry all")
    expect(page.get_by_text("No tasks here")).to_be_visible()
    assert capture.settled(last)["steps"][0]["outcome"] == "applied"
