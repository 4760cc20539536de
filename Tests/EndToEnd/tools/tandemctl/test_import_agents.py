"""tandemctl import agents."""

import json
from pathlib import Path

import openpyxl
import pytest

from support.json_server import JsonServer, Reply
from support.tandemctl import Tandemctl

IMPORT = ("import", "agents", "-f")
SAVED = Path(__file__).parents[2] / "support/saved_tables"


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


def test_all_or_nothing_lets_the_leftovers_of_a_spreadsheet_refuse_the_file(ctl):
    good = "id,First name,Name\r\n1001,Anna,Berg\r\n"

    errors = ctl(
        *IMPORT,
        "-",
        "--all-or-nothing",
        stdin=good + "1002,#N/A,#N/A\r\n4.02123E+15,Tom,Reed\r\nTotal,,2\r\n",
        status=1,
    )

    causes = ["spreadsheet error", "lost digits", "totals row"]
    for line, (error, cause) in enumerate(zip(errors.splitlines()[:-1], causes, strict=True), 3):
        assert error.startswith(f"<stdin>:{line}: ") and cause in error
    assert ctl("get", "agents", "-o", "name") == "agents/anna\n"


def test_error_values_and_totals_are_reported_and_the_other_rows_stored(ctl):
    result = ctl.run(*IMPORT, SAVED / "agents-sheet.csv", "-o", "json", status=1)

    assert [error["line"] for error in json.loads(result.stdout)["errors"]] == [3, 4]
    assert result.stderr.endswith("2 errors. The other rows were imported.\n")
    assert ctl("get", "agents", "-o", "name").split() == ["agents/1001", "agents/anna"]
    assert ctl.get("agents", "1001")["name"] == "Anna Berg"


def test_ids_lose_a_zero_fraction_and_names_their_colours(ctl):
    ctl(*IMPORT, "-", stdin="id,name\n10001.0,\x1b[32mTom Reed\x1b[0m")

    assert ctl.get("agents", "10001")["name"] == "Tom Reed"


@pytest.fixture
def new_users(ctl, stack):
    """Lists the users that the test has created, and deletes them afterwards."""
    before = {user["id"] for user in stack.admin.get("/users")["items"]}

    def created():
        return [user for user in stack.admin.get("/users")["items"] if user["id"] not in before]

    yield created
    for user in created():
        stack.admin.delete(f"/users/{user['id']}")


def test_a_staff_list_creates_a_user_who_is_an_agent(ctl, new_users):
    assert "1 to create" in ctl(*IMPORT, SAVED / "staff-list.csv", "--dry-run")
    assert new_users() == []

    assert "1 created" in ctl(*IMPORT, SAVED / "staff-list.csv")

    [user] = new_users()
    assert (user["username"], user["roles"]) == ("anna@example.com", ["agent"])
    assert ctl.get("agents", user["id"])["name"] == "Anna Berg"
    assert "1 unchanged" in ctl(*IMPORT, SAVED / "staff-list.csv")


def test_a_list_with_ids_creates_users_only_on_request(ctl, new_users):
    rows = "id,name,email,Job\n7,Tom Reed,tom@example.com,Supervisor\n8,Isla Grant,isla@example.com,Pilot"
    with_users = (*IMPORT, "-", "--users", "--column", "role=Job")

    assert "use --users" in ctl.run(*IMPORT, "-", stdin=rows).stderr
    assert "Nothing was changed" in ctl(*with_users, "--all-or-nothing", stdin=rows, status=1)
    assert new_users() == []
    assert "<stdin>:3: The role “Pilot”" in ctl(*with_users, stdin=rows, status=1)
    assert [(user["id"], user["roles"]) for user in new_users()] == [("7", ["supervisor"])]


def test_a_staff_list_without_ids_takes_them_from_the_mail_addresses(ctl):
    result = ctl.run(
        *IMPORT, "-", "--no-users", stdin="Name,Email,Role,Skills\nAnna Berg,Anna.Berg@example.com,Agent,n/a\n"
    )

    assert "Ignored columns: Role" in result.stderr
    assert ctl.get("agents", "anna.berg")["name"] == "Anna Berg"


def test_an_id_from_a_mail_address_does_not_overwrite_another_person(ctl):
    ctl.apply("agents: [{id: tom, name: Tom Reed}]")

    assert "belongs to “Tom Reed”" in ctl(
        *IMPORT, "-", "--no-users", stdin="Name,Email\nTom Roth,tom@example.com", status=1
    )
    assert ctl(*IMPORT, "-", "--no-users", stdin="Name,Email\nTom Reed,tom@example.com").startswith("unchanged")


def test_a_guessed_encoding_is_named_and_can_be_overridden(ctl):
    (ctl.folder / "staff.csv").write_text("id;name\n1;Jiří Dvořák\n", "cp1250")

    ctl(*IMPORT, "staff.csv", "--encoding", "windows-1252")
    assert ctl.get("agents", "1")["name"] == "Jiøí Dvoøák"
    assert "read as windows-1250" in ctl.run(*IMPORT, "staff.csv").stderr
    assert ctl.get("agents", "1")["name"] == "Jiří Dvořák"


def test_a_chosen_sheet_without_a_header_keeps_the_zeros_of_its_ids(ctl):
    book = openpyxl.Workbook()
    book.active.append(["id", "name"])
    sheet = book.create_sheet("New staff")
    sheet.append([7, "Jana Bond"])
    sheet["A1"].number_format = "000"
    book.save(ctl.folder / "staff.xlsx")
    columns = ("--column", "id=Column A", "--column", "name=Column B")

    ctl(*IMPORT, "staff.xlsx", "--sheet", "New staff", "--header-line", "0", *columns)

    assert ctl.get("agents", "007")["name"] == "Jana Bond"


def test_a_suspended_person_becomes_no_agent(ctl, stack):
    result = ctl.run(*IMPORT, "-", stdin="id,name,Suspended\nida,Ida Moe,false\njon,Jon Lie,true\n", status=1)

    assert "marks the row as inactive" in result.stdout + result.stderr
    assert [stack.admin.request("GET", f"/agents/{id}").status_code for id in ("ida", "jon")] == [200, 404]


class Colleague(JsonServer):
    """Passes the requests on, and adds a member just before the import writes."""

    def __init__(self, admin):
        super().__init__()
        self._admin = admin

    def respond(self, request):
        if request.method == "POST":
            self._admin.put("/queues/support/members/cleo", {})
        headers = {"Content-Type": "application/json"}
        response = self._admin.http.request(
            request.method, request.path, params=request.parameters, content=request.content, headers=headers
        )
        return Reply(response.content, response.status_code)


@pytest.mark.parametrize("earlier", [[], ["anna"]])
def test_a_member_who_is_added_during_the_import_stays(ctl, stack, earlier):
    ctl.apply(f"agents: [{{id: cleo, name: Cleo}}]\nmembers: [{{queue: support, agents: {earlier}}}]")
    with Colleague(stack.admin) as server:
        result = Tandemctl(ctl.folder, server.url, stack.token("admin")).run(
            *IMPORT, "-", stdin="id,name,queues\nben,Ben,support", status=1
        )

    assert "members support" in result.stderr and "has been changed" in result.stderr
    assert [each["agent"] for each in stack.admin.get("/queues/support/members")["items"]] == [*earlier, "cleo"]
