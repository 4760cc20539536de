"""tandemctl import agents."""

import pytest

IMPORT = ("import", "agents", "-f")


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16"])
def test_a_german_spreadsheet_creates_agents_with_skills_queues_and_groups(ctl, stack, encoding):
    ctl.apply("skills: [{id: billing, name: Invoices}]\ngroups: [{id: late, name: Late shift}]")
    (ctl.folder / "staff.csv").write_text(
        "Staff list;;\r\nNr.;First name;Last name;Division;Skills;Queues;Groups;Desk\r\n"
        '007;Jörg;Müller;North;"German: 4,5; Invoices";Support;Late shift;12\r\n;;;;;\r\n',
        encoding,
    )
    command = (*IMPORT, "staff.csv", "--column", "id=Nr.")

    assert "Ignored columns: Desk" in ctl.run(*command, "--dry-run").stderr
    assert "+ agents 007 created" in ctl(*command)

    agent = stack.admin.get("/agents/007")
    assert (agent["name"], agent["division"]) == ("Jörg Müller", "north")
    assert (agent["queues"], agent["groups"]) == (["support"], ["late"])
    assert {held["skill"]: held["proficiency"] for held in agent["skills"]} == {"german": 4.5, "billing": 1}
    assert ctl(*command).startswith("unchanged")


def test_empty_cells_and_other_agents_stay_as_they_are(ctl):
    ctl.apply("""
        agents: [{id: ben, name: Ben, division: north}, {id: cleo, name: Cleo}]
        members: [{queue: support, agents: [anna, ben, {agent: cleo, queueOrder: 2}]}]""")

    plan = ctl(*IMPORT, "-", stdin="id,name,division,skills,queues\nanna,,,german,\nben,,(none),,(none)\n")

    assert [line.split(":")[0].strip() for line in plan.splitlines()[:-1]] == [
        "~ agents ben changed",
        "division",
        "~ members support changed",
        "items[ben]",
    ]


def test_a_division_without_queues_gets_a_warning(ctl):
    assert "No queue is in the division “nroth”" in ctl.run(*IMPORT, "-", stdin="id,division\nanna,nroth").stderr


def test_errors_are_listed_by_row_and_nothing_is_imported(ctl):
    rows = [
        "id,name,skills,queues",
        "ok,Ok,,support",
        "a,A,germna,",
        "b,B,german:9,",
        "c,,,support",
        "ok,Twin,,",
        ",D,,",
    ]

    errors = ctl(*IMPORT, "-", stdin="\n".join(rows), status=1).splitlines()[:-1]

    causes = ["“germna” does not exist", "proficiency", "name: is required", "also in line 2", "id is empty"]
    for line, (error, cause) in enumerate(zip(errors, causes, strict=True), 3):
        assert error.startswith(f"<stdin>:{line}: ") and cause in error
    assert ctl("get", "agents", "-o", "name") == "agents/anna\n"
