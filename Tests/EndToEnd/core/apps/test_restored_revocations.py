"""Neither a restore nor lost writes bring back revoked access, or lose an opt-out."""

import pytest

from support.accounts import ApiClient, Directory
from support.api import Api, refused
from support.backups import back_up, restore, roll_back, run_backup
from support.centre import Centre
from support.consent_records import Purpose
from support.customers import new_number
from support.documents import Workspace
from support.feed import sql
from support.instance import Instance
from support.nodes import Nodes
from support.outbound import Outbound
from support.postgres import Postgres
from support.receiver import Receiver, new_secret
from support.second_factors import STEP, App, after_password
from support.signed_identity import SIGNING, sign
from support.stack import Stack
from support.tokens import sign_token
from support.users import PASSWORD, User
from support.waiting import until, until_equal

ORIGIN = "https://shop.example"
NEW_PASSWORD = "another horse and battery"


def sign_in(url, user, password=PASSWORD):
    return Api(url).request("POST", "/session", {"username": user.username, "password": password})


class Decisions:
    """Access and consents that `revoke` takes away."""

    def __init__(self, centre):
        self.centre = centre
        names = ("Disabled", "Deleted", "Demoted", "Renewed", "Enrolled", "Returned")
        self.users = {name: centre.user(name, ["supervisor"]) for name in names}
        self.role = centre.create("roles", "Coach", clusterRoles=["supervisor"])
        self.client, self.disabled_client = (ApiClient(centre, name, roles=["integration"]) for name in ("A", "B"))
        self.token = self.client.token()
        self.workspace = Workspace(self.users["Returned"], "Plans", viewers=[self.users["Renewed"]])
        self.purpose, self.list = Purpose(centre), Outbound(centre).do_not_contact("Old")
        self.listed, self.stopped, self.restarted, self.withdrawn = (new_number() for _ in range(4))
        self.purpose.record(self.withdrawn)

    def change(self, name, **fields):
        path = f"/users/{self.users[name].id}"
        user = self.centre.admin.get(path)
        self.centre.admin.put(path, {key: user[key] for key in ("username", "name", "roles", "divisions")} | fields)

    def revoke(self):
        admin, users = self.centre.admin, self.users
        users["Returned"].api.delete(f"{self.workspace.path}/grants/user/{users['Renewed'].id}")
        self.change("Disabled", disabled=True)
        admin.delete(f"/users/{users['Deleted'].id}")
        self.change("Demoted", roles=["reporting"])
        self.change("Renewed", password=NEW_PASSWORD)
        self.change("Returned", disabled=True)
        self.change("Returned", disabled=False)
        self.app = App.added_by(self.centre, users["Enrolled"].api)
        after_password(users["Enrolled"]).post(STEP, {"code": self.app.recovery_codes[0]})
        admin.put(f"/roles/{self.role}", {"name": "Coach", "clusterRoles": ["reporting"]})
        admin.delete(self.client.secret_path)
        admin.put(self.disabled_client.path, {"name": "B", "roles": ["integration"], "disabled": True})
        admin.post(f"/do-not-contact-lists/{self.list}/entries", {"addresses": [self.listed]})
        self.new_list = Outbound(self.centre).do_not_contact("New", self.listed)
        for address, state in [(self.stopped, "optedOut"), (self.restarted, "optedOut"), (self.restarted, "optedIn")]:
            admin.post("/consents", {"channel": "sms", "address": address, "state": state})
        self.purpose.record(self.withdrawn, action="revoked")

    def assert_revoked(self, centre):
        url, admin, users = centre.url, centre.admin, self.users
        for name in ("Disabled", "Deleted", "Renewed"):
            refused(sign_in(url, users[name]), 401, "wrong-credentials")
        renewed = User(url, users["Renewed"].id, "Renewed", password=NEW_PASSWORD)
        refused(renewed.api.request("GET", f"{self.workspace.path}/documents"), 404)
        assert sign_in(url, users["Returned"]).is_success
        assert admin.get(f"/users/{users['Demoted'].id}")["roles"] == ["reporting"]
        browser = after_password(users["Enrolled"], url)
        refused(browser.request("POST", STEP, {"code": self.app.recovery_codes[0]}), 422)
        browser.post(STEP, {"code": self.app.recovery_codes[1]})
        assert admin.get(f"/roles/{self.role}")["clusterRoles"] == ["reporting"]
        for client in (self.client, self.disabled_client):
            client.centre = centre
            assert client.post().status_code == 401
        refused(Api(url, self.token).request("GET", "/queues"), 401)
        for id in (self.list, self.new_list):
            assert len(admin.get(f"/do-not-contact-lists/{id}/entries", q=self.listed)["items"]) == 1
        opt_outs = [
            admin.get("/consents", q=each, state="optedOut")["items"] for each in (self.stopped, self.restarted)
        ]
        assert [len(items) for items in opt_outs] == [1, 0]
        self.purpose.centre = centre
        assert self.purpose.statuses(self.withdrawn) == ["revoked"]

    def assert_addresses(self, centre):
        assert Outbound(centre).entries(self.list) == [self.listed]
        assert [item["address"] for item in centre.admin.get("/consents", state="optedOut")["items"]] == [self.stopped]


@pytest.mark.parametrize("is_database_lost", [False, True])
def test_a_restore_beside_the_cluster_repeats_the_revocations_that_its_key_file_lacks(is_database_lost, tmp_path):
    with Stack() as stack, Centre(stack, ORIGIN) as centre:
        decisions = Decisions(centre)
        back_up(stack, tmp_path)
        decisions.revoke()

        if not is_database_lost:
            report = restore(stack, tmp_path, "--applications-only", "--replace-applications")
            decisions.assert_revoked(centre)
            decisions.assert_addresses(centre)
            assert f"The user {decisions.users['Deleted'].id} had been deleted, and is now disabled" in report
            return
        with Postgres() as empty, stack.without("apps"), Instance(stack, database={"url": empty.url}) as apps:
            restore(stack, tmp_path, "--applications-only", server=apps.url)
            decisions.assert_revoked(Centre(stack, ORIGIN, apps.url))


def test_a_new_installation_takes_the_revocations_from_the_key_file(tmp_path):
    with Stack() as old, Centre(old, ORIGIN) as centre:
        decisions = Decisions(centre)
        back_up(old, tmp_path)
        decisions.revoke()
        erased = new_number()
        centre.admin.post(f"/do-not-contact-lists/{decisions.new_list}/entries", {"addresses": [erased]})
        run_backup(old, tmp_path, "keys", "keys")
        centre.admin.post("/contact-erasures", {"address": erased})
        run_backup(old, tmp_path, "keys", "keys")
    assert not any(text in (tmp_path / "keys").read_text() for text in (decisions.listed, "argon2"))

    with Stack() as new, Centre(new, ORIGIN) as centre:
        restore(new, tmp_path)

        decisions.assert_revoked(centre)
        decisions.assert_addresses(centre)
        [entry] = centre.admin.get(f"/do-not-contact-lists/{decisions.new_list}/entries", q=erased)["items"]
        assert "address" not in entry


def test_a_failover_that_loses_writes_repeats_the_revocations_before_the_first_sign_in():
    with Stack() as stack, Postgres() as primary, Postgres(standby_of=primary) as standby:
        url = primary.url.replace(primary.address, f"{primary.address},{standby.address}")
        with Instance(stack, database={"url": url}) as apps, Centre(stack, ORIGIN, apps.url) as centre:
            decisions = Decisions(centre)
            signed_out = centre.user("Left", ["supervisor"])
            stolen = Api(apps.url)
            stolen.http.cookies.update(signed_out.api.http.cookies)
            primary.stop_replicating_to(standby)
            decisions.revoke()
            signed_out.api.delete("/session")

            primary.set_read_only("on")
            with primary.stopped():
                standby.execute("SELECT pg_promote()")

                def first_answer():
                    status = sign_in(apps.url, decisions.users["Disabled"]).status_code
                    return None if status in (503, 504) else status

                assert until(first_answer, "an answer to a sign-in") == 401
                decisions.assert_revoked(centre)
                refused(stolen.request("GET", "/session"), 401)
                until_equal(lambda: standby.execute("SELECT cause FROM database_rollbacks"), "lostWrites")


def test_a_restore_keeps_a_replaced_secret_a_deleted_webhook_and_a_left_group(tmp_path):
    with Stack() as stack, Centre(stack, ORIGIN) as centre, Receiver(centre) as receiver:
        admin, directory, sue = centre.admin, Directory(centre), centre.user("Sue", ["agent"])
        centre.create("group-mappings", "Leads", roles=["supervisor"])
        group = directory.group("Leads", directory.user(sue.username))
        assert "supervisor" in sue.api.get("/session")["roles"]
        webhook = receiver.subscribe()
        account = {"url": receiver.url, "routing": {"queue": centre.queue()}}
        bridge = centre.create("open-messaging-accounts", "Bridge", secret=new_secret(), **account)
        back_up(stack, tmp_path)
        directory.patch(f"/Groups/{group}", {"op": "remove", "path": "members"})
        admin.delete(webhook)
        centre.create("open-messaging-accounts", "Bridge", secret=new_secret(), **account)
        secrets = f"SELECT secrets FROM configuration WHERE id = '{bridge}'"
        replaced = sql(stack, secrets)

        roll_back(stack, tmp_path)

        assert sue.sign_in().get("/session")["roles"] == ["agent"]
        assert not directory.send("GET", f"/Groups/{group}").get("members")
        refused(admin.request("GET", webhook), 404)
        assert sql(stack, secrets) == replaced


def test_a_restore_revives_no_secret_with_which_another_system_vouched_for_customers(tmp_path):
    with Stack() as stack, Centre(stack, ORIGIN) as centre, Receiver(centre) as receiver:
        queue = centre.queue()
        kept, switched_off, deleted = (centre.deployment(queue, name, **SIGNING) for name in ("Kept", "Off", "Gone"))
        unsigned = centre.deployment(queue, "Unsigned")
        account = {"url": receiver.url, "routing": {"queue": queue}, "secret": new_secret()}
        bridge = f"/open-messaging-accounts/{centre.create('open-messaging-accounts', 'Bridge', **account)}"
        back_up(stack, tmp_path)
        centre.deployment(queue, "Off", signedIdentity=False)
        for path in (f"/web-deployments/{deleted}", f"/web-deployments/{unsigned}", bridge):
            centre.admin.delete(path)

        roll_back(stack, tmp_path)

        site, body = Api(centre.url, origin=ORIGIN), {"identity": sign(centre, "maya")}
        answers = [site.request("POST", f"/widget/deployments/{id}/identity", body) for id in (kept, switched_off)]
        assert [answer.is_success for answer in answers] == [True, False]
        for path in (f"/web-deployments/{deleted}", bridge):
            refused(centre.admin.request("GET", path), 404)
        assert centre.admin.get(f"/web-deployments/{unsigned}")["name"] == "Unsigned"


def test_a_node_stores_revocations_beside_its_backups_until_the_key_file_has_them():
    nodes = Nodes(1, 2)
    nodes.records_redactions = True
    with nodes:
        (folder := nodes.backups("n1")).mkdir()
        apps = Api(nodes.apis["n1"].url, sign_token(nodes.directory, "apps:revocations", ["integration"], ["*"]))
        refused(nodes.apis["n1"].request("POST", "/cluster/revocations", {"sealed": "forged"}), 403)
        apps.post("/cluster/revocations", {"sealed": "first"})
        [note] = (folder / "redactions").iterdir()

        nodes.backup("create", folder)

        assert not note.exists() and '{"revocations":"first"}' in (folder / "keys.jsonl").read_text()
        assert [item["sealed"] for item in apps.get("/cluster/revocations")["items"]] == ["first"]
