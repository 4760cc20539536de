"""Scheduling coaching, and the appointment's page."""

from datetime import timedelta

from playwright.sync_api import expect

from support.activity_pages import add_file, card, confirm, press
from support.browser import PHONE, assert_accessible
from support.performance import today


def add_note(page, text, is_private=False):
    page.get_by_label("New note").fill(text)
    page.get_by_label("Private").set_checked(is_private)
    press(page, "Add note")
    expect(card(page, "Notes").get_by_role("listitem").last).to_contain_text(text)


def test_a_best_time_is_booked_moved_and_cancelled(workforce, performance, people):
    workforce.business_unit(timeZone="Asia/Tokyo")
    ann, monday = workforce.agent("Ann"), workforce.start
    workforce.published(workforce.shift(ann.id, monday))
    page = people.signed_in(performance.supervisor, "/activity/coaching")

    page.get_by_role("link", name="Schedule coaching").click()
    page.get_by_label("Title").fill("Openings")
    page.get_by_label("Agent", exact=True).select_option(label="Ann")
    page.get_by_label("Search 7 days from").fill(str(monday))
    expect(page.get_by_role("radio", name="Mon")).to_have_count(10)
    press(page, "Schedule")
    expect(page.get_by_text("Choose a time.")).to_be_visible()
    page.get_by_role("radio", name="09:30 – 10:00").check()
    add_file(page.get_by_role("main"), "tips.txt", b"Smile.")
    expect(page.get_by_role("link", name="tips.txt")).to_be_visible()
    press(page, "Add link")
    page.get_by_label("Link", exact=True).fill("https://wiki.example/openings")
    assert_accessible(page)
    press(page, "Schedule")

    expect(card(page, "Appointment")).to_contain_text("09:30 – 10:00 (Asia/Tokyo)")
    expect(card(page, "Material").get_by_role("link")).to_have_text(["https://wiki.example/openings", "tips.txt"])
    page.get_by_role("link", name="Change").click()
    page.get_by_label("Search 7 days from").fill(str(monday))
    page.get_by_role("radio", name="11:00 – 11:30").check()
    press(page, "Save")
    expect(card(page, "Material")).to_contain_text("tips.txt")
    page.goto(f"/activity/coaching?from={monday}")
    entry = page.get_by_role("link", name="Openings")
    expect(entry).to_contain_text("11:00 – 11:30")
    assert_accessible(page)
    assert "coaching" in [each["category"] for each in workforce.own_schedule(ann)["entries"]]

    entry.click()
    press(page, "Cancel appointment")
    confirm(page, "Cancel appointment")
    expect(card(page, "Appointment")).to_contain_text("Cancelled")
    assert "coaching" not in [each["category"] for each in workforce.own_schedule(ann)["entries"]]


def test_attendees_share_public_notes_and_the_agent_completes(centre, performance, people):
    ann = centre.agent("Ann")
    path = performance.appointment(ann, date=str(today()))
    for text, is_private in [("Bring an example", False), ("Ready for promotion", True)]:
        performance.supervisor.api.post(f"{path}/notes", {"text": text, "isPrivate": is_private})
    page = people.signed_in(ann, "/activity", viewport=PHONE)

    page.get_by_role("link", name="Openings").click()
    add_note(page, "I found one")
    add_note(page, "Ask about holidays", is_private=True)
    notes = card(page, "Notes").get_by_role("listitem")
    expect(notes).to_contain_text(["Bring an example", "I found one", "Ask about holidays"])
    expect(notes).to_have_count(3)
    expect(page.get_by_role("button", name="Cancel appointment")).to_have_count(0)
    assert_accessible(page)
    seen = [note["text"] for note in performance.supervisor.api.get(path)["notes"]]
    assert seen == ["Bring an example", "Ready for promotion", "I found one"]

    press(notes.last, "Delete the note")
    confirm(page, "Delete")
    expect(notes).to_have_count(2)
    press(page, "Start")
    expect(card(page, "Appointment")).to_contain_text("In progress")
    press(page, "Complete")
    confirm(page, "Complete")
    expect(card(page, "Appointment")).to_contain_text("Completed")


def test_coaching_starts_from_an_interaction_and_an_evaluation_joins_it(quality, people):
    first, second = quality.chats("Where is my tent?", "My boots leak.")
    evaluation = quality.evaluate(second, quality.form(), quality.evaluator(), greeted=0, solved=1)
    page = people.signed_in(quality.admin, f"/quality/interactions/{first['id']}")

    page.get_by_role("link", name="Coach", exact=True).click()
    page.get_by_label("Title").fill("Solving requests")
    page.get_by_label("Date", exact=True).fill(str(today() - timedelta(3)))
    expect(page.get_by_role("radio")).to_have_count(0)
    press(page, "Schedule")
    expect(page.get_by_label("Date", exact=True)).to_have_attribute("aria-invalid", "true")
    page.get_by_label("Date", exact=True).fill(str(today() + timedelta(3)))
    press(page, "Schedule")
    expect(card(page, "Appointment")).to_contain_text("Ann Lee")

    page.goto(f"/quality{evaluation}")
    page.get_by_role("link", name="Coach", exact=True).click()
    press(page, "Add here")
    links = card(page, "Material").get_by_role("link")
    for position, interaction in enumerate([first, second]):
        expect(links.nth(position)).to_have_attribute("href", f"/quality/interactions/{interaction['id']}")
