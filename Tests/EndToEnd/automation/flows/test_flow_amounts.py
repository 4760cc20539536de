"""Numbers in a flow's messages."""

import pytest

from support.flow_authors import Author, events, say


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "59.70 EUR, €49.90, €12,500, 1.234 kg, 20270, x.test/?a=49.9"),
        ("de", "59,70 EUR, €49,90, €12.500, 1,234 kg, 20270, x.test/?a=49.9"),
    ],
)
def test_a_message_writes_amounts_as_its_readers_do(centre, language, text):
    author = Author(centre)
    template = "{{19.9 * 3.0}} EUR, €{{49.9}}, €{{12500}}, {{1.234}} kg, {{20270}}, x.test/?a={{49.9}}"
    document = author.document(say(template), language=language)

    assert events(author.api.post("/flow-simulations", {"document": document}), "say") == [text]
