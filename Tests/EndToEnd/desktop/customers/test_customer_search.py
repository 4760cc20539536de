"""The search for customers, legal holds and follow-up callbacks, through the API."""

import json

from support.api import pointers, refused
from support.customers import new_number, search, wait_for_search
from support.feed import postgres_client
from support.waiting import until

SPELLINGS = {
    "Zoë Müller-Weiß": ["zoe muller", "MUELLER", "Weiss, Z.", "üller", "Zoe\u0308 Mu\u0308ller"],
    "Jens Schroeder": ["Schröder"],
    "Łukasz O\u2019Brien": ["lukasz", "o'brien", "obrien"],
    "Οδυσσέας 李小龙": ["ΟΔΥΣΣΕΑΣ", "小"],
    "100% [a-z]* \\": ["100%", "[a-z]*"],
}


def test_customers_are_found_as_people_type(centre):
    api = centre.integration
    named = {name: centre.customer(name) for name in SPELLINGS}
    known = centre.customer(
        "Number", emails=[centre.email("k.vogt")], phones=["+49 30 9182736", "+14155550987"], externalIds=["FW-77-1042"]
    )
    numbers = ["030 / 918 27 36", "030 918", "+49 (0)30 9182", "0049 30 918", "82736", "٩١٨٢٧", "(415) 555-09", "0987"]

    for name, texts in SPELLINGS.items():
        for text in texts:
            wait_for_search(api, text, [named[name]])
    for text in [*numbers, "K.Vogt@", "fw-77", "77-1042", "vogt 030 918"]:
        wait_for_search(api, text, [known])
    for text in ["", " ", "z", "%%", ".*", "((", "zoe jens", "040 918"]:
        assert search(api, text) == [], text
    refused(api.request("GET", "/customer-search", params={"q": "x" * 201}), 400)
    refused(api.request("GET", "/customer-records"), 403)


def test_results_are_ranked_and_follow_changes_and_merges(centre):
    api = centre.integration
    inner, start, whole = (centre.customer(name) for name in ["A Lindquist", "B Quistgaard", "C Quist"])
    wait_for_search(api, "quist", [whole, start, inner])
    assert [api.get("/customer-search", q="quist", limit=limit)["hasMore"] for limit in (2, 3)] == [True, False]

    api.call("PATCH", f"/customers/{start}", {"name": "B Holm"})
    api.post(f"/customers/{whole}/merge", {"customer": inner})
    wait_for_search(api, "quist", [whole])
    assert search(api, "lindqu") == [whole]
    api.post(f"/customers/{whole}/unmerge", {"customer": inner})
    wait_for_search(api, "lindqu", [inner])

    entries = {(entry["who"], entry["what"]) for entry in centre.admin.get("/audit", customer=start)["items"]}
    assert entries == {(centre.division, "customer.found"), (centre.division, "customer.changed")}


def test_divisions_bound_the_search_also_after_a_rebuild(stack, centre, other_centre):
    api, word, email = centre.integration, centre.division, centre.email("guest")
    hidden, guest = other_centre.customer(f"A {word}"), other_centre.customer(f"B {word}", emails=[email])
    own = centre.customer(f"C {word}")
    wait_for_search(centre.admin, word, [hidden, guest, own])
    assert (search(api, word), search(api, email)) == ([own], [])
    assert not api.get("/customer-search", q=word, limit=1)["hasMore"]

    until(lambda: centre.admin.get("/customers", email=email)["items"], "the address to be known")
    api.post("/conversations", {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": email}})
    wait_for_search(api, word, [guest, own])

    until(lambda: api.get(f"/customers/{guest}/journey")["items"], "the journey to have the chat")
    tables = "customer_index_scan, customer_index, customer_index_divisions"
    lock = "SELECT pg_advisory_xact_lock(hashtextextended('customer index', 0))"
    postgres_client(stack, "psql", "-c", f"{lock}; TRUNCATE {tables}")
    until(lambda: api.get("/customer-search")["isIndexComplete"], "the rebuild")
    assert search(api, word) == [guest, own]

    # The cluster has the last word, even if the index is wrong.
    postgres_client(stack, "psql", "-c", f"UPDATE customer_index SET divisions = '{{}}' WHERE id = '{hidden}'")
    assert search(api, word) == [guest, own]


def test_an_agent_searches_and_schedules_only_while_handling_a_conversation(centre):
    chat, customer = centre.chat(), centre.customer("Ingrid Ødegård")
    agent, path, body = chat.agent.api, f"{chat.path}/customer-search", {"number": new_number()}
    until(lambda: search(agent, "odegard", path) == [customer], "the customer to be indexed")
    refused(agent.request("GET", "/customer-matches", params={"ids": customer}), 403)
    refused(centre.agent("Ben Roy").api.request("POST", f"{chat.path}/follow-up", body), 404)
    assert pointers(agent.request("POST", f"{chat.path}/follow-up", body)) == ["/queue"]

    agent.post(f"{chat.path}/end")
    until(lambda: agent.request("GET", path).status_code == 403, "the agent's part to end")
    refused(agent.request("POST", f"{chat.path}/follow-up", body), 403)


def test_a_callback_after_a_transfer_stays_in_the_agents_queue(centre, other_centre):
    calling = {"enabled": True}
    own = centre.queue(callback=calling, afterContactWork="mandatory", wrapUpCodes=[centre.wrap_up_code("Done")])
    foreign, ann = other_centre.queue(callback=calling), centre.agent("Ann Lee", own)
    centre.connect(ann)
    ann.go_on_queue()
    centre.integration.post("/conversations", {"mediaType": "chat", "queue": own})
    chat = centre.accept(ann)
    centre.admin.post(f"/conversations/{chat}/transfer", {"queue": foreign})
    until(lambda: centre.conversation(chat)["queue"] == foreign, "the transfer")

    assert ann.api.post(f"/conversations/{chat}/follow-up", {"number": new_number()})["queue"] == own


def test_a_legal_hold_survives_edits_and_separation_and_stays_confidential(stack, centre, other_centre):
    officer = stack.api("compliance", subject="dpo", divisions=[centre.division])
    first, second = centre.customer("First"), centre.customer("Second")
    path, hold = f"/customers/{first}", f"/customers/{first}/legal-hold"
    centre.admin.post(f"{path}/merge", {"customer": second})
    assert pointers(officer.request("PUT", hold, {"reason": ""})) == ["/reason"]
    refused(stack.api("compliance", divisions=[other_centre.division]).request("PUT", hold, {"reason": "x"}), 404)

    assert officer.put(hold, {"reason": "Case 17"})["placedBy"] == "dpo"
    centre.admin.call("PATCH", path, {"divisions": [centre.division, other_centre.division]})
    centre.admin.post(f"{path}/unmerge", {"customer": second})

    for customer in (first, second):
        refusal = refused(centre.admin.request("DELETE", f"/customers/{customer}"), 409)
        assert "legal hold: Case 17" in refusal["detail"]
    assert "Case 17" not in json.dumps(officer.get(f"{path}/export"))
    refused(officer.request("DELETE", hold), 403)
    centre.admin.delete(hold)
    assert officer.get(hold) == {"active": False}
    audited = {entry["what"] for entry in officer.get("/audit", customer=first)["items"]}
    assert {"customer.holdPlaced", "customer.holdReleased"} <= audited


def test_a_hold_is_refused_once_an_erasure_has_begun(centre):
    contact = {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": centre.email("late")}}
    chat = centre.integration.post("/conversations", contact)
    path = f"/customers/{chat['customerId']}"
    until(lambda: centre.admin.request("GET", f"{path}/journey").json().get("items"), "the journey to have the chat")

    erasure = centre.admin.delete(path)

    refused(centre.admin.request("PUT", f"{path}/legal-hold", {"reason": "Case 18"}), 409)
    assert centre.admin.get(f"{path}/legal-hold") == {"active": False, "erasure": erasure["id"]}
    centre.admin.post(f"/conversations/{chat['id']}/abandon")
