"""Released migrations never change, because databases that have run them do not run them again."""

from support.migrations import applied_migrations
from support.released import RELEASES


def test_released_migrations_keep_their_text_number_and_order(stack):
    applied = applied_migrations(stack)
    releases = [file.read_text().splitlines() for file in RELEASES.glob("*/migrations.txt")]

    assert releases and all(releases)
    for released in releases:
        changed = [line.rpartition(" ")[0] for line in released if line not in applied]
        assert changed == [], "Restore these migrations, and append new ones"
        assert [line for line in applied if line in released] == released, "Restore the order of the features"
