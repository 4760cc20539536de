"""The roll-ups of a status that has lasted for months."""

from support.feed import sql
from support.fixtures import own_stack
from support.waiting import until_equal

stack = own_stack()

# The builder removes marks, so this copies them with the statement that wrote them.
RECORD_MARKS = """
    CREATE TABLE marks (statement timestamptz, quarter timestamptz);
    CREATE FUNCTION copy_mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO marks VALUES (statement_timestamp(), NEW.quarter); RETURN NEW; END $$;
    CREATE TRIGGER copy BEFORE INSERT ON report_stale_quarters
        FOR EACH ROW WHEN (NEW.source = 'report_statuses') EXECUTE FUNCTION copy_mark()
"""


def test_every_quarter_hour_of_a_long_status_is_marked_in_statements_of_limited_size(stack, centre):
    ann = centre.agent("Ann")
    centre.connect(ann)
    presence, period = f"/agents/{ann.id}/presence", f"agent = '{ann.id}' AND presence = 'away'"
    ann.api.put(presence, {"presence": "away", "onQueue": False})
    until_equal(lambda: sql(stack, f"SELECT ended IS NULL FROM report_statuses WHERE {period}"), ["t"])
    sql(stack, f"UPDATE report_statuses SET began = began - interval '60 days' WHERE {period}; {RECORD_MARKS}")

    ann.api.put(presence, {"presence": "offline", "onQueue": False})

    until_equal(lambda: sql(stack, f"SELECT ended IS NULL FROM report_statuses WHERE {period}"), ["f"])
    quarters = "generate_series(date_bin('15 minutes', began, 'epoch'), ended, '15 minutes')"
    expected = sql(stack, f"SELECT {quarters} FROM report_statuses WHERE {period}")
    assert sql(stack, "SELECT quarter FROM marks ORDER BY 1") == expected
    sizes = sql(stack, "SELECT count(*) FROM marks GROUP BY statement ORDER BY statement")
    assert sizes == ["5000", str(len(expected) - 5000)]
