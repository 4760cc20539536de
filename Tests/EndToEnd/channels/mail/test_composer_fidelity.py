"""A mail arrives as its author saw it: lists keep their numbers, and lines their direction."""

from playwright.sync_api import expect

from support.mail_page import MailPage
from support.mail_replies import orders_mailbox, serve
from support.providers.mail import html_of, text_of

mailbox = orders_mailbox()


def word_item(marker, text, level=1):
    """Returns a list's item as Word copies it: a paragraph that has its marker as text."""
    return (
        f"<p class=MsoListParagraph style='text-indent:-18.0pt;\nmso-list:l0 level{level} lfo1'><![if !supportLists]>"
        f"<span lang=EN-GB><span\nstyle='mso-list:Ignore'>{marker}<span style='font:7.0pt \"Times New Roman\"'>"
        f"&nbsp;&nbsp;&nbsp;\n</span></span></span><![endif]>{text}<o:p></o:p></p>\n\n"
    )


def test_pasted_lists_keep_their_numbers_and_a_crossed_out_price_stays_crossed_out(people, mailbox):
    mail = MailPage.of(people, serve(mailbox, quoteHistory=False))
    steps = word_item("4.", "Pack") + word_item("o", "the <b>lamp</b>", level=2) + word_item("5.", "Post")
    price = "<p class=MsoNormal><s>49</s> <span style='text-decoration:line-through'>45</span> 39</p>"

    mail.paste(html=f"<p class=MsoNormal>Next:</p>{steps}{price}<ol start=6><li>Wait</li></ol>")
    mail.expect_saved()
    mail.page.reload()
    expect(mail.editor).to_contain_text("Wait")
    mail.send()

    [sent] = mailbox.expect(1)
    assert html_of(sent).startswith(
        '<div>Next:</div><ol start="4"><li><div>Pack</div><ul><li><div>the <b>lamp</b></div></li></ul></li>'
        '<li><div>Post</div></li></ol><div><s>49</s> <s>45</s> 39</div><ol start="6"><li><div>Wait</div></li></ol>'
    )
    assert text_of(sent).splitlines() == ["Next:", "4. Pack", "   - the lamp", "5. Post", "~49~ ~45~ 39", "6. Wait"]


def test_right_to_left_lines_lists_and_quotes_state_their_direction(people, mailbox):
    mail = MailPage.of(people, serve(mailbox, quoteHistory=False))

    mail.paste(html="<div>2 שאלות:</div><ul><li>מתי?</li></ul><blockquote>شكرا.</blockquote><div>Ann</div>")

    expect(mail.editor.locator("ul")).to_have_css("direction", "rtl")
    expect(mail.editor.locator("blockquote")).to_have_css("direction", "rtl")
    mail.send()
    [sent] = mailbox.expect(1)
    assert html_of(sent).startswith('<div dir="rtl">2 שאלות:</div><ul dir="rtl"><li><div dir="rtl">מתי?</div>')
    assert '<blockquote dir="rtl"' in html_of(sent) and "<div>Ann</div>" in html_of(sent)
