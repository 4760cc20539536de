"""Summaries and the transcripts for quality management are complete, or say that they are not."""

from support.assist import RETURNS
from support.fixtures import own_stack
from support.lost_archives import FIRST_FILE, damage
from support.waiting import until

stack = own_stack()


def test_a_summary_and_a_transcript_say_that_messages_are_lost(stack, centre, assisted, quality):
    assisted.copilot()
    chat = assisted.chat(RETURNS)
    for _ in range(120):
        chat.reply("x" * 3000)
    [file] = until(lambda: list(stack.directory.rglob(FIRST_FILE)), "the archive file")
    damage(file)
    until(lambda: "unreadable" in centre.admin.request("GET", f"{chat.path}/messages?limit=200").json(), "the gap")

    chat.end()

    summary = chat.propose()["summary"]["text"]
    assert RETURNS in summary and summary.endswith("Some messages are lost, so this summary may be incomplete.")
    chat.wrap_up(assisted.codes["Refund"])
    first = quality.detail(quality.analysed(chat.id))["lines"][0]
    assert (first["speaker"], first["text"]) == ("system", "Some messages are lost, so this transcript is incomplete.")


def test_the_transcript_of_a_long_chat_starts_with_its_first_message(quality):
    texts = [f"Line {number}" for number in range(510)]

    interaction = quality.chat(*texts)

    assert [line["text"] for line in quality.detail(interaction)["lines"]] == texts
