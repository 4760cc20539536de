"""Building a journey in the browser, and selecting a path."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.journeys import BOT, FLOW, QUEUE, event, population, send, tile


def test_an_analyst_builds_a_journey_with_branches_and_selects_a_path(stack, centre, people):
    everyone = population(stack)[:5]
    sessions = zip(everyone, [1, 1, 1, 90], ["de", "fr", "en", "de"], strict=False)
    send(centre.integration, [event(BOT, each, minutes, language=language) for each, minutes, language in sessions])
    send(
        centre.integration, [event(FLOW, each) for each in everyone] + [event(QUEUE, each, 99) for each in everyone[1:]]
    )
    page = people.signed_in(centre.user("Ada", ["analyst"]), "/journeys/~new")

    def press(name):
        page.get_by_role("button", name=name, exact=True).click()

    def choose(menu, item):
        press(menu)
        page.get_by_role("menuitem", name=item).click()

    page.get_by_label("Name", exact=True).fill("Returns")
    tile(page, "Contact started").click()
    page.get_by_label("Event", exact=True).select_option(FLOW)
    choose("Add next step", "Bot session started")
    page.get_by_label("Within").fill("1")
    press("Add filter")
    page.get_by_label("Property").fill("language")
    press("Add alert")
    choose("Add next step", "Entered a queue")
    choose("Connect from", "Flow started")
    page.get_by_label("Outcome").select_option("escalation")
    press("Save and calculate")

    expect(page.get_by_label("Values")).to_be_focused()
    assert_accessible(page)
    page.get_by_label("Values").fill("de, fr")
    press("Save and calculate")

    figures = tile(page, "").locator("strong")
    expect(figures).to_have_text(["5", "2", "4"])
    expect(page.get_by_role("figure", name="Agent escalation")).to_contain_text("4")
    for name in ("Entered a queue", "Flow started", "Bot session started"):
        tile(page, name).click()
    press("Analyse path")
    expect(figures).to_have_text(["5", "2", "1"])
    assert "path=step-1" in page.url

    page.get_by_role("link", name="Edit").click()
    expect(page.get_by_role("tab", name="Step")).to_be_visible()
    tile(page, "Bot session started").click()
    press("Remove step")
    press("Save and calculate")
    expect(figures).to_have_text(["5", "4"])
