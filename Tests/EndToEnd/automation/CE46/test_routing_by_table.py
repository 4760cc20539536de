"""Service lines, treatments and lease holders that route by a table."""

from playwright.sync_api import expect

from support.admin_page import save
from support.api import pointers, refused
from support.browser import assert_accessible
from support.waiting import until, until_equal


def hotline(centre, table, **fields):
    """Creates a line with the table, which the node has compiled by then."""
    table.evaluate({"amount": 1}, test=True)
    return centre.create(
        "service-lines", "Hotline", division=centre.division, queue=centre.queue(), table=table.id, **fields
    )


def arrive(centre, line, **fields):
    return centre.integration.post("/conversations", {"mediaType": "chat", "serviceLine": line, **fields})


def test_a_line_takes_queue_skills_and_priority_from_its_table_or_falls_back(table, centre):
    gold, calls, skill = centre.queue("Gold"), centre.queue("Calls", mediaTypes=["voice"]), centre.skill("Loans")
    table.publish([["1", gold, skill, "9"], ["2", calls, skill, "9"]], then="queue skills priority")
    line, usual = hotline(centre, table, priority=3), centre.id("Support")
    position = centre.integration.get("/feed", after="now")["next"]

    def routed(amount):
        new = arrive(centre, line, attributes={"amount": amount})
        return new["queue"], [one["skill"] for one in new["skills"]], new["priority"], new.get("degraded", False)

    assert routed("1") == (gold, [skill], 9, False)
    assert routed("3") == (usual, [], 3, False)
    assert routed("2") == routed("many") == (usual, [], 3, True)
    until(lambda: "classificationDegraded" in str(centre.integration.get("/feed", after=position)), "the event")
    hotline(centre, table, emergency={"active": True, "action": {"kind": "transfer", "queue": centre.queue("Crisis")}})
    assert routed("1") == (centre.id("Crisis"), [], 0, False)


def test_a_treatment_routes_by_the_customer_whom_attributes_cannot_imitate(table, centre):
    usual, gold = centre.queue(), centre.queue("Gold")
    table.publish([["gold", gold, "5"]], when="customer.segment", then="queue priority")
    table.evaluate({}, test=True)
    centre.customer("Maya", segment="gold", emails=[centre.email("maya")])
    treatment = centre.create("treatments", "Loyal", queues=[usual], table=table.id, priority=1)

    def routed(**fields):
        new = centre.integration.post("/conversations", {"mediaType": "chat", "queue": usual, "priority": 2, **fields})
        return new["queue"], new["priority"], new["decisions"][0]["rows"]

    until_equal(lambda: routed(customer={"email": centre.email("maya")}), (gold, 7, [1]))
    assert routed(attributes={"customer.segment": "gold"}) == (usual, 3, [])
    assert treatment in refused(table.api.request("DELETE", table.path), 409)["detail"]
    centre.admin.delete(f"/treatments/{treatment}")


def test_a_line_cannot_use_a_draft_or_a_table_of_another_division(table, centre):
    path, line = f"/service-lines/{table.id}", {"name": "Line", "queue": centre.queue(), "table": table.id}
    table.save()
    assert "publish it first" in centre.admin.request("PUT", path, line | {"division": centre.division}).text
    table.publish()
    assert pointers(centre.admin.request("PUT", path, line | {"division": "elsewhere"})) == ["/table"]


def test_the_form_offers_the_table_and_the_receipt_shows_each_decision(table, centre, people):
    table.publish([["> 100", "9"], ["-", "1"]], then="priority")
    table.evaluate({"amount": 1}, test=True)
    queue = centre.queue()
    line = centre.create("service-lines", "Hotline", division=centre.division, queue=queue)
    agent = centre.agent("Ann Lee", queue)
    page = people.signed_in(centre.user("Ada Novak", ["admin"]), f"/admin/service-lines/{line}")
    page.get_by_label("Decision table").select_option(table.id)
    save(page)

    chat = arrive(centre, line, attributes={"amount": "7"}, lease={"seconds": 600})
    transfer = {
        "lease": chat["lease"]["number"],
        "queue": queue,
        "decision": {"table": "loans", "version": 4, "rows": [2, 5]},
    }
    centre.integration.post(f"/conversations/{chat['id']}/lease/transfer", transfer)
    centre.connect(agent)
    agent.go_on_queue()
    path = f"/reports/interactions/{centre.accept(agent)}"
    until_equal(lambda: centre.admin.request("GET", path).status_code, 200)
    page.goto(f"{path}?tab=receipts")

    expect(page.get_by_role("tabpanel")).to_contain_text(f"{table.id}, version 1, row 2")
    expect(page.get_by_role("tabpanel")).to_contain_text("loans, version 4, rows 2 and 5")
    assert_accessible(page)
