"""The parts of `support` whose failure no other test would notice."""

import pytest

from support.api import refused
from support.browser import assert_accessible
from support.centre import Centre
from support.ports import release_port, reserve_port
from support.receiver import new_secret


def test_a_centre_deletes_its_running_documents_from_a_shared_stack(stack, site):
    with Centre(stack, site.origin) as centre:
        fields = {"url": site.origin, "secret": new_secret(), "eventTypes": ["conversation.ended"]}
        webhook = centre.create("webhooks", "CRM", division=centre.division, **fields)

    refused(stack.admin.request("GET", f"/webhooks/{webhook}"), 404)


def test_desk_phones_do_not_use_up_the_ports_of_carriers():
    phone, carrier = reserve_port(range(13)), reserve_port(range(7))
    release_port(phone)
    release_port(carrier)

    assert phone in range(61000, 65000)
    assert carrier in range(24500, 27500)


def test_each_scan_of_a_page_finds_its_present_violations(people):
    page = people.anonymous()
    page.set_content('<html lang="en"><title>Shop</title><main>Tents</main></html>')
    assert_accessible(page)

    page.evaluate("document.body.append(document.createElement('input'))")

    with pytest.raises(AssertionError, match="label"):
        assert_accessible(page)
