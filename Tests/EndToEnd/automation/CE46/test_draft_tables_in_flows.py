from support.api import refused
from support.flow_authors import Author, decide, events


def test_CE46_check_2_a_flow_cannot_use_a_draft_table(centre, table):
    author, step = Author(centre), decide(table.id, inputs={"amount": 150})
    table.save()
    flow = author.save(step)

    [error] = refused(author.api.request("POST", f"{flow}/publish", {}), 422)["errors"]
    assert error["pointer"] == "/steps/0/table" and f'"{table.id}" is only a draft' in error["detail"]
    assert author.api.get(flow)["state"] == "draft"
    assert events(author.simulate(step), "left", "exit") == ["failure"]

    table.publish()
    table.save([["> 100", "Unpublished"]])
    assert author.api.post(f"{flow}/publish", {})["publishedVersion"] == 1
    assert author.simulate(step)["variables"]["route"]["tier"] == "Gold"
