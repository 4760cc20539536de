"""The picture of the folder of filtered mail."""

from collections.abc import Callable

from playwright.sync_api import Page, expect

from support.inbox import raw_mail, smtp
from support.stack import Stack
from support.waiting import until_equal

TEXT = "Hello,\n\nYour newsletter promised FREE delivery, but order FW-20981 shows €6.90.\nCan you refund it?\n\nPriya"
MAILS = [
    raw_mail(From="leads@rank-first.example", Subject="Your shop on page one in 7 days", X_Spam="Yes"),
    raw_mail(From="mailer-daemon@example.net", Subject="Undelivered Mail Returned to Sender"),
    raw_mail(From="tom@example.org", Subject="Automatic reply: Your return FW-20644"),
    raw_mail(TEXT, From="Priya Nair <priya@example.org>", Subject="FREE delivery was charged", X_Spam="Yes"),
]


def capture(stack: Stack, page: Page, save: Callable[[Page, str], None]) -> None:
    with smtp(stack.smtp_port) as client:
        for mail in MAILS:
            client.sendmail("sender@example.org", "help@fernway.example", mail)
    until_equal(lambda: len(stack.admin.get("/filtered-mail")["items"]), len(MAILS))
    page.goto(f"{stack.url}/filtered-mail")
    page.get_by_role("link", name="FREE delivery").click()
    expect(page.get_by_role("dialog")).to_contain_text("FW-20981")
    save(page, "filtered-mail.png")
