"""A work plan has only agents of its management unit."""


def test_an_agent_who_leaves_the_unit_leaves_its_work_plan(workforce):
    ann, ben = workforce.staff(2)
    path = f"/work-plans/{workforce.work_plan()}"

    workforce.management_unit(agents=[ben])

    plan = workforce.admin.get(path)
    assert plan["agents"] == [ben]
    change = workforce.admin.get("/configuration-changes", kind="work-plans", id=plan["id"])["items"][0]
    assert (change["before"]["agents"], change["after"]["agents"]) == ([ann, ben], [ben])
    workforce.admin.put(path, plan | {"name": "Renamed"})
