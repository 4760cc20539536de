"""Customers, threads and callbacks that were stored before identifiers were normalized.

old-spellings.tar.xz is a backup in format 23, made by such a program. Each customer's name is the entered text.
"""

import json
import subprocess
from pathlib import Path

import pytest

from support.api import refused
from support.released import ReleaseNodes
from support.waiting import until, until_equal


@pytest.fixture(scope="module")
def nodes():
    with ReleaseNodes(stored=False) as nodes:
        subprocess.run(["tar", "xf", Path(__file__).with_name("old-spellings.tar.xz")], cwd=nodes.directory, check=True)
        nodes.control("backup", "restore", "spellings.jsonl", "--keys", "spellings-keys.jsonl", "--yes")
        yield nodes


@pytest.fixture(scope="module")
def admin(nodes):
    return nodes.api()


@pytest.fixture(scope="module")
def stored(nodes):
    return json.loads((nodes.directory / "spellings-ids.json").read_text())


def find(admin, **identifier):
    return until(lambda: admin.get("/customers", **identifier)["items"], f"a customer with {identifier}")


def write(admin, customer, **fields):
    return admin.post("/conversations", {"queue": "spellings", "mediaType": "message", "customer": customer, **fields})


@pytest.mark.parametrize(
    ("kind", "entered", "canonical"),
    [
        ("phone", "+44 (0)20 7946 0123", "+442079460123"),
        ("phone", "+5215555550142", "+525555550142"),
        ("phone", "+553188880142", "+5531988880142"),
        ("phone", "+7 8 912 345-67-89", "+79123456789"),
        ("email", "mailto:lena@example.net", "lena@example.net"),
        ("email", "<ole@example.net>", "ole@example.net"),
        ("email", "zoe\u0308@example.net", "zo\u00eb@example.net"),
        ("email", "a@xn--bcher-kva.example", "a@bücher.example"),
    ],
)
def test_a_customer_is_found_by_both_spellings(admin, kind, entered, canonical):
    for text in (entered, canonical):
        [customer] = find(admin, **{kind: text})
        assert customer["name"] == entered and customer[f"{kind}s"] != [canonical]
        assert write(admin, {kind: text})["customerId"] == customer["id"]
        assert admin.post("/customers/resolve", {kind: text})["customer"]["id"] == customer["id"]


def test_the_next_message_of_a_thread_has_the_same_customer(admin, stored):
    before = admin.get(f"/conversations/{stored['thread']}")["customerId"]
    assert write(admin, {"phone": "+525555550142"}, threadKey="+5215555550142")["customerId"] == before


def test_a_callback_shows_the_right_number_and_blocks_a_duplicate(admin, stored):
    path = f"/callbacks/{stored['callback']}"
    until(lambda: "position" in admin.get(path), "the callback to wait")
    assert admin.get(path)["callback"]["number"] == "+442079460123"
    refused(admin.request("POST", "/callbacks", {"queue": "spellings", "number": "+442079460123"}), 409)


def test_duplicates_are_listed_together_then_merged_and_erased(admin):
    first, second = (customer["id"] for customer in find(admin, phone="+41445550100"))
    assert admin.post(f"/customers/{first}/merge", {"customer": second})["merged"] == [second]
    admin.delete(f"/customers/{first}")
    until_equal(lambda: admin.get("/customers", phone="+41 (0)44 555 01 00")["items"], [])


def test_an_erasure_reaches_an_anonymous_conversation_with_another_spelling(admin, stored):
    path = f"/conversations/{stored['anonymous']}"
    assert admin.get(path)["customer"] == {"phone": "+33 (0)1 23 45 67 89"}
    admin.delete(f"/customers/{find(admin, phone='+33123456789')[0]['id']}")
    until_equal(lambda: admin.get(path)["customer"], {})


def test_the_customer_of_a_withheld_number_can_be_edited_but_gets_no_more_contacts(admin):
    [customer] = find(admin, phone="+266696687")
    assert admin.call("PATCH", f"/customers/{customer['id']}", {"phones": ["+266696687"]})["phones"] == ["+266696687"]
    assert write(admin, {"phone": "+266696687"})["identification"] == "anonymous"
    assert admin.post("/customers/resolve", {"phone": "+266696687"}) == {"match": "none"}
