"""Team chat after requests that failed while its socket stayed open."""

import re

from playwright.sync_api import expect

from support.team import TeamChat, colleagues
from support.team_page import TeamPage

ATTEMPTS = 5


def test_a_message_appears_although_the_reads_after_its_hint_failed(centre, people):
    ann, ben = colleagues(centre, "Ann Lee", "Ben Ito")
    chat = TeamChat(ann, ben)
    chat.send(ben, "Hello")
    team = TeamPage(people.signed_in(ben, chat.page))
    expect(team.texts).to_have_text(["Hello"])
    for path in (r"/team-chats$", r"/messages\?"):
        team.page.route(re.compile(path), lambda route: route.abort(), times=ATTEMPTS)

    chat.send(ann, "Lunch?")

    expect(team.texts).to_have_text(["Hello", "Lunch?"], timeout=90_000)
    expect(team.chats).to_contain_text("Lunch?")
