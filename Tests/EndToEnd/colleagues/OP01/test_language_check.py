"""OP01, business communications: each person's choice of language."""

import re

from playwright.sync_api import expect

from support.app_language import choose_language, expect_language, translated
from support.arabic_centre import SURVEY, arabic_survey, open_in_language
from support.browser import assert_accessible
from support.notifications import mailbox_fixture
from support.survey_links import survey_action
from support.waiting import until_equal
from support.widget_page import WidgetPage

mail = mailbox_fixture()


def test_OP01_check_13_staff_and_visitors_choose_their_language(centre, people, quality, mail):
    app = people.signed_in(centre.agent("Omar Saleh"))
    expect_language(app, "en")
    choose_language(app, "ar")
    expect(app.locator("html")).to_have_attribute("dir", "rtl")
    expect(app.get_by_text(translated("My work", "ar")).first).to_be_visible()

    quality.policy(survey=survey_action(quality, mail, form=arabic_survey(quality)))
    agent = quality.agent
    url = people.site_page(centre.deployment(quality.queue, askEmail=True, language="en"), "")
    page = open_in_language(people.anonymous(locale="de-DE"), url, "")
    widget = WidgetPage(page)

    def click(name):
        widget.root.get_by_role("button", name=name, exact=True).click()

    click("Chat öffnen")
    widget.panel.get_by_label("E-Mail").fill(mail.new_customer())
    click("Chat starten")
    widget.panel.get_by_role("textbox", name="Nachricht", exact=True).fill("مرحبًا")
    for name in ("Optionen", "Sprache", "العربية"):
        click(name)
    expect(widget.status).to_have_text("نحن هنا لمساعدتك")
    expect(widget.panel).to_have_css("direction", "rtl")
    page.reload()
    expect(widget.panel.get_by_role("textbox", name="الرسالة", exact=True)).to_have_value("مرحبًا")
    click("إرسال")
    conversation = centre.accept(agent)
    until_equal(lambda: centre.conversation(conversation)["attributes"]["language"], "ar")
    agent.api.post(f"/conversations/{conversation}/end")

    page.goto(re.findall(r"http\S+/survey/\S+", mail.expect(1)[0].sent.text)[0])
    expect(page.get_by_role("group", name=SURVEY["Rating?"])).to_have_css("direction", "rtl")
    assert_accessible(page)
    page.get_by_role("link", name="English").click()
    expect(page.get_by_role("group", name="Rating?")).to_have_css("direction", "ltr")
