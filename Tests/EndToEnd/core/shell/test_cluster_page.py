"""The cluster page."""

import re

from playwright.sync_api import expect

from support.browser import People, assert_accessible
from support.centre import Centre
from support.stack import Stack


def test_it_shows_the_nodes_the_shards_and_an_empty_plan(centre, people):
    page = people.signed_in(centre.user("Ada Novak", ["admin"]), "/admin/cluster")
    expect(page.get_by_role("row", name="n1")).to_contain_text("Up")
    page.get_by_role("tab", name="Shards").click()
    expect(page.get_by_role("row", name="Healthy Leader")).to_have_count(centre.admin.get("/cluster")["shards"])
    assert_accessible(page)
    page.get_by_role("button", name="Rebalance").click()
    expect(page.get_by_role("dialog")).to_contain_text("The cluster is balanced")
    expect(page.get_by_role("button", name="Start", exact=True)).to_be_disabled()


def test_a_drained_node_gets_shards_back_and_a_lost_one_is_shown(browser, site):
    stack = Stack(nodes=4)
    # With few shards, the rebalance ends before it can be stopped.
    stack.shards = 64
    with stack, Centre(stack, site.origin) as centre, People(browser, stack.url, site) as people:
        page = people.signed_in(centre.user("Ada Novak", ["admin"]), "/admin/cluster")
        node, start = page.get_by_role("row", name="n3"), page.get_by_role("button", name="Start", exact=True)
        replicas = node.get_by_role("cell").nth(5)
        node.get_by_role("button", name="Drain").click()
        start.click()
        expect(replicas).to_have_text("0")
        expect(page.get_by_role("progressbar")).to_have_count(0)
        node.get_by_role("button", name="Use again").click()
        expect(node).not_to_contain_text("Draining")

        page.get_by_role("button", name="Rebalance").click()
        expect(page.get_by_role("table", name="Planned moves")).to_be_visible()
        page.get_by_label("Moves at a time").select_option("2")
        assert_accessible(page)
        start.click()
        expect(page.get_by_role("progressbar", name="Rebalance")).to_have_attribute(
            "aria-valuenow", re.compile("^[1-9]")
        )
        expect(replicas).not_to_have_text("0")
        page.get_by_role("button", name="Stop").click()
        page.get_by_role("dialog").get_by_role("button", name="Stop").click()
        page.get_by_role("tab", name="Operations").click()
        expect(page.get_by_role("row", name="Rebalance")).to_contain_text("Stopped")
        expect(page.get_by_role("row", name="Drain")).to_contain_text(re.compile(r"Done(\d+) of \1 move"))

        with stack.without("n3"):
            expect(page.get_by_text("n3 does not respond")).to_be_visible()
            expect(page.get_by_role("figure", name="Nodes up")).to_contain_text("3 of 4")
            assert_accessible(page)
        assert not people.errors
