"""The steps of tandem-deploy that call the API, against running programs. Tests/Installation runs a whole upgrade."""

from types import SimpleNamespace

import pytest

from support.nodes import Nodes
from support.released import RELEASES, ReleaseStack, absent_providers
from support.tokens import sign_token

MACHINE = SimpleNamespace(name="n1")


@pytest.mark.usefixtures("fixed_ports")
def test_the_settings_of_a_release_are_read_and_its_trunk_is_declared_private(load, monkeypatch):
    release = RELEASES / "f35ec9e"
    with absent_providers(release), ReleaseStack(release) as stack, stack.at_released_floor():
        admin, api = stack.api("admin"), load("api").Api(MACHINE, stack.url, stack.token("admin"))
        for number in range(120):
            admin.put(f"/do-not-contact-lists/list-{number}", {"name": f"List {number}"})
        assert "nextCursor" in admin.get("/do-not-contact-lists")

        def changes():
            return load("changes").in_settings(load("settings").Settings.read(api.get_all))

        assert len(api.get("/do-not-contact-lists")["items"]) == 124
        assert api.get("/no-such-route") is None
        assert "carrier" in changes()[0].affected
        assert any("shop-welcome (customer.email)" in change.affected for change in changes())

        before = admin.get("/trunks/carrier")
        monkeypatch.setattr(load("private_trunks"), "ETC", stack.directory / "certs")
        with stack.clock():
            load("private_trunks").declare({"apps": stack.url}, ["carrier"])
        assert admin.get("/trunks/carrier") == before | {"isPrivate": True}
        assert "carrier" not in changes()[0].affected

        api.post("/cluster/version-floor", {"floor": 4})
        assert api.get("/cluster/version-floor")["floor"] == 4
        with pytest.raises(load("system").Failure, match="version-floor on n1"):
            api.post("/cluster/version-floor", {"floor": 5})


def test_two_nodes_get_a_copy_of_every_shard(load):
    with Nodes(2, 4) as nodes:
        admin = nodes.apis["n1"]
        cluster = load("api").Api(MACHINE, admin.url, sign_token(nodes.directory, "test", ["admin"], ["*"]))
        load("placement").complete(cluster, {"n1": "a", "n2": "b"})
        copies = [{each["node"] for each in shard["replicas"]} for shard in admin.get("/cluster/shards")["items"]]
        assert copies == [{"n1", "n2"}] * 4

        with pytest.raises(load("system").Failure, match="/cluster/shards on n1: .*401"):
            load("api").Api(MACHINE, admin.url, "wrong").get("/cluster/shards")


@pytest.mark.parametrize(
    ("zones", "place", "is_crowded"),
    [("aabbcc", "123", True), ("aabbcc", "135", False), ("abcab", "145", True), ("aabb", "123", False)],
)
def test_a_shard_is_crowded_only_if_the_zones_allow_better(load, zones, place, is_crowded):
    shards = [{"replicas": [{"node": f"n{number}"} for number in place]}]
    zone_of = {f"n{number}": zone for number, zone in enumerate(zones, 1)}
    assert load("placement").crowded(shards, zone_of) == shards * is_crowded
