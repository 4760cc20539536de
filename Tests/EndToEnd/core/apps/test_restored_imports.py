"""Imported do-not-contact entries outlast a restore, up to a bound on the key file."""

from support.backups import back_up, roll_back
from support.feed import sql
from support.fixtures import own_stack
from support.outbound import Outbound

stack = own_stack()
LIMIT = 100_000


def test_a_restore_repeats_a_small_import_and_names_the_list_of_a_large_one(stack, centre, tmp_path):
    def upload(id, numbers):
        content = "\n".join(f"+447700{number:06}" for number in numbers).encode()
        centre.admin.call("POST", f"/do-not-contact-lists/{id}/imports", content=content)

    outbound = Outbound(centre)
    small, large = outbound.do_not_contact("Small"), outbound.do_not_contact("Large")
    back_up(stack, tmp_path)
    upload(small, [900_001])
    # These stand for the notes of earlier imports, and leave room for two more.
    sql(
        stack,
        "INSERT INTO revocations (kind, key, state, number, is_sent) "
        "SELECT kind, 'earlier ' || n, state, number, true FROM revocations, "
        f"generate_series(4, {LIMIT}) AS n WHERE kind = 'do-not-contact'",
    )
    upload(large, range(900_100, 900_110))
    centre.admin.post(f"/do-not-contact-lists/{large}/entries", {"addresses": ["+447700900200"]})
    counted = "SELECT count(*) FROM revocations WHERE kind = 'do-not-contact'"
    assert sql(stack, counted) == [str(LIMIT + 1)]
    sql(stack, "DELETE FROM revocations WHERE key LIKE 'earlier %'")

    report = roll_back(stack, tmp_path)

    assert outbound.entries(small) == ["+447700900001"]
    assert len(outbound.entries(large)) == 3 and "+447700900200" in outbound.entries(large)
    assert f"list {large} lacks entries of a lost import" in report and f"list {small} lacks" not in report
