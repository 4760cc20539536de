"""An external id names one customer. Addresses and numbers can be shared."""

from support.api import refused
from support.customers import new_number
from support.sheets import assert_refused, imported, outcomes


def test_a_second_customer_with_an_external_id_is_refused_until_the_first_gives_it_up(centre):
    api, id, email = centre.integration, centre.id("crm-1"), centre.email("ann")
    first, other = centre.customer("Ann", externalIds=[id], emails=[email]), centre.customer("Ben")
    duplicate = {"name": "Ann Lee", "externalIds": [id], "emails": [email]}

    for method, path in [("POST", "/customers"), ("PATCH", f"/customers/{other}")]:
        assert first in refused(api.request(method, path, duplicate), 409)["detail"]

    assert api.get(f"/customers/{other}")["name"] == "Ben"
    for contact in ({"externalId": id}, {"email": email}):
        assert api.post("/customers/resolve", contact)["customer"]["id"] == first
    api.call("PATCH", f"/customers/{first}", {"externalIds": []})
    assert api.call("PATCH", f"/customers/{other}", {"externalIds": [id]})["externalIds"] == [id]


def test_a_household_a_repetition_a_merged_record_and_stored_duplicates_are_no_conflict(centre):
    api, id = centre.integration, centre.id("crm-1")
    shared = {"phones": [new_number()], "emails": [centre.email("family")], "handles": [centre.id("family")]}
    body, key = {"externalIds": [id], **shared}, {"Idempotency-Key": id}

    first, repeated = (api.call("POST", "/customers", body, headers=key)["id"] for _ in range(2))
    second = centre.customer("Ben", **shared)
    api.post(f"/customers/{second}/merge", {"customer": first})

    assert repeated == first != second
    assert api.call("PATCH", f"/customers/{second}", {"externalIds": [id]})["externalIds"] == [id]
    api.post(f"/customers/{second}/unmerge", {"customer": first})
    for duplicate in (first, second):
        change = {"name": "Berg", "externalIds": [id, centre.id(duplicate)]}
        assert api.call("PATCH", f"/customers/{duplicate}", change).items() >= change.items()


def test_another_divisions_external_id_is_refused_without_naming_its_customer(centre, other_centre):
    id = centre.id("crm-1")
    theirs = other_centre.customer("Ann", externalIds=[id])
    api = centre.user("Sue Park", ["supervisor"]).api

    assert theirs not in refused(api.request("POST", "/customers", {"externalIds": [id]}), 409)["detail"]
    assert_refused(imported(api, "/customer-imports", f"customer id,name\n{id},Ann"), {2: "another division"})


def test_a_dry_run_predicts_that_refusal_for_a_new_and_an_existing_customer(centre, other_centre):
    taken, free, email = [centre.id("crm-1"), centre.id("crm-2")], centre.id("crm-3"), centre.email("ben")
    other_centre.customer("Ann", externalIds=taken)
    api = centre.user("Sue Park", ["supervisor"]).api
    ben = api.post("/customers", {"name": "Ben", "emails": [email]})["id"]
    file = f"customer id,name,email\n{taken[0]},Ann,\n{taken[1]},Ben,{email}\n{free},Cy,"

    plan = imported(api, "/customer-imports", file, dryRun=True)

    assert_refused(plan, {2: "another division", 3: "another division"})
    assert api.request("PATCH", f"/customers/{ben}?dryRun=true", {"name": "Bert"}).status_code == 204
    assert (api.get(f"/customers/{ben}")["name"], api.get("/customers", externalId=free)["items"]) == ("Ben", [])
    assert outcomes(imported(api, "/customer-imports", file)) == outcomes(plan) == {"created": 1, "refused": 2}
