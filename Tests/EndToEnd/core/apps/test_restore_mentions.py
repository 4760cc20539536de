"""A restore erases the documents and team messages again that an officer has erased as mentions."""

from support.backups import back_up, restore, roll_back, run_backup
from support.documents import Workspace
from support.erasure import wait_for_erasure
from support.fixtures import own_stack
from support.marker import new_marker, traces
from support.stack import Stack
from support.team import TeamChat, colleagues
from support.waiting import until_equal

stack = own_stack()


def test_erased_mentions_stay_erased_with_the_same_database_and_with_a_new_one(stack, centre, tmp_path):
    address, kept = centre.email(new_marker()), new_marker()
    customer = centre.customer("Mia Wolf", emails=[address])
    ann, ben = colleagues(centre, "Ann", "Ben")
    workspace, team = Workspace(ann), TeamChat(ann, ben)
    workspace.upload("Refunds.txt", address.encode())
    workspace.upload("Rota.txt", b"Monday")
    team.send(ann, f"Write to {address}", files=[team.upload(ann, content=address.encode())])
    team.send(ann, kept)
    back_up(stack, tmp_path)
    wait_for_erasure(centre.admin, centre.admin.delete(f"/customers/{customer}"), "awaitingBackup")
    for mention in centre.admin.get("/erasure-mentions")["items"]:
        centre.admin.post("/erasure-mentions/settle", {"mention": mention["id"], "action": "erase"})

    roll_back(stack, tmp_path)
    run_backup(stack, tmp_path, "accept", "--yes")

    for user in (ann, ben):
        user.renew_session()
    assert (workspace.names(), team.texts(ben)) == (["Rota.txt"], [kept])
    until_equal(lambda: traces(stack, address), [])

    run_backup(stack, tmp_path, "keys", "keys")
    with Stack() as new:
        restore(new, tmp_path)
        assert traces(new, address) == [] and traces(new, kept) != []


def test_a_mention_that_awaits_a_decision_is_listed_again(stack, centre, tmp_path):
    address = centre.email(new_marker())
    customer = centre.customer("Mia Wolf", emails=[address])
    workspace = Workspace(*colleagues(centre, "Ann"))
    for name in ("Kept.txt", "Open.txt"):
        workspace.upload(name, address.encode())
    back_up(stack, tmp_path)
    wait_for_erasure(centre.admin, centre.admin.delete(f"/customers/{customer}"), "awaitingBackup")
    kept, waiting = sorted(centre.admin.get("/erasure-mentions")["items"], key=lambda each: each["title"])
    centre.admin.post("/erasure-mentions/settle", {"mention": kept["id"], "action": "keep"})

    roll_back(stack, tmp_path)
    run_backup(stack, tmp_path, "accept", "--yes")

    [listed] = centre.admin.get("/erasure-mentions")["items"]
    assert listed | {"id": waiting["id"]} == waiting
    assert "An erased customer is still mentioned" in str(centre.admin.get("/alerts")["items"])
