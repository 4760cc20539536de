"""tandem-deploy gives the folder of an earlier release the protections of a new one."""

import contextlib
import re
import subprocess

import pytest
import yaml

from support.processes import ROOT, program

# The lines in which nginx.conf of release 5f47f1c differs from today's.
EARLIER_SITE = {
    r"keepalive 512": "keepalive 32",
    r"\$request_time'\n.*": "$request_time';",
    r"location ~ .*": "location ~ ^/api/v1/(contact|do-not-contact)-lists/[^/]+/imports$ {",
    r"proxy_request_buffering off;\n *proxy_read_timeout 2h": "proxy_read_timeout 660s",
}


@pytest.fixture
def new(tmp_path):
    """Two machines, of which only the first has the applications."""
    options = ["--model", "--url=https://tandem.example.com", "--machines=one,two", f"--dir={tmp_path}/new"]
    subprocess.run([program("tandemctl"), "init", "acme", *options], check=True, capture_output=True)
    return tmp_path / "new/machines"


@pytest.fixture
def earlier(new, load, tmp_path):
    """The same machines as release 5f47f1c wrote them."""
    subprocess.run(["cp", "-a", new, tmp_path / "earlier"], check=True)
    first, second = (load("machine").Machine(tmp_path / "earlier" / name) for name in ("n1", "n2"))
    for machine in (first, second):
        machine.update(release="", name="")
    (first.folder / "backup.key").unlink()
    settings, site = first.applications(), first.folder / "nginx.conf"
    settings.set("health", None)
    settings.save()
    for pattern, text in EARLIER_SITE.items():
        site.write_text(re.sub(pattern, text, site.read_text()))
    return first, second


@pytest.fixture(autouse=True)
def installed(load, monkeypatch, tmp_path):
    """The machines' /etc/tandem."""
    monkeypatch.setattr(load("backups"), "ETC", tmp_path)
    return tmp_path


def test_the_package_the_programs_and_the_deployment_name_the_same_release(new, load):
    floor = load("release").FLOOR
    assert f"\nrelease={floor}\n" in (new / "n1/machine.conf").read_text()
    assert f"\nVersion-Floor: {floor}\n" in (ROOT / "packaging/debian/control").read_text()


def test_an_upgraded_folder_has_the_site_and_the_health_checks_of_a_new_one(new, earlier, load):
    first, upgrade = earlier[0], load("folder_upgrade")
    with pytest.raises(load("system").Failure, match="from an earlier release"):
        load("machine_files").check_release(first)
    for _ in range(2):
        upgrade.apply(earlier)
        assert (first.folder / "nginx.conf").read_text() == (new / "n1/nginx.conf").read_text()
        assert first.applications().values == yaml.safe_load((new / "n1/apps.yaml").read_text())
    assert not upgrade.is_needed(earlier)
    load("machine_files").check_release(first)


@pytest.mark.parametrize(
    ("key", "value", "refusal"),
    [
        ("data", {"journeyMiB": 100}, "n2.yaml: Delete data.journeyMiB"),
        ("tokens", {"providers": [{"issuer": "x", "claims": {"roles": "groups"}}]}, "Add roles to the provider x"),
        ("tokens", {"issuer": "x", "claims": {"divisions": ["units", "memberOf"]}}, "Add divisions .* of memberOf"),
        ("tokens", {"providers": [{"claims": {"roles": "groups"}, "roles": {"admin": ["ours"]}}]}, None),
    ],
)
def test_a_setting_with_which_a_node_would_not_start_is_refused(earlier, load, key, value, refusal):
    settings = earlier[1].node()
    settings.set(key, value)
    settings.save()
    with pytest.raises(load("system").Failure, match=refusal) if refusal else contextlib.nullcontext():
        load("file_changes").require_startable(earlier)


def test_a_database_on_another_machine_is_named_unless_it_has_an_sslmode(earlier, load):
    def is_named(url):
        settings = earlier[0].applications()
        settings.set("database", {"url": url})
        settings.save()
        return [change.affected for change in load("file_changes").verified_databases(earlier)] == [["n1"]]

    assert load("file_changes").verified_databases(earlier) == []
    assert all(map(is_named, ["postgresql://a:b@localhost,db:5432/t", "postgres://db", "host=db dbname=t"]))
    kept = ["postgresql://db/t?sslmode=require", "postgresql://a@[::1]:5/t", "postgresql:///t?host=/run", "dbname=t"]
    assert not any(map(is_named, kept))


def test_both_machines_get_one_new_backup_key(earlier, load):
    (first, second), backups = earlier, load("backups")
    first.update(backup_options="--keep-days 7")
    with pytest.raises(load("system").Failure, match="n1 has no backup.key"):
        backups.check(first)
    assert backups.provide(earlier) == "n1"
    key = (first.folder / "backup.key").read_text()
    subprocess.run(["age-keygen", "-y"], input=key, text=True, check=True, capture_output=True)
    assert backups.provide(earlier) is None
    assert [(machine.folder / "backup.key").read_text() for machine in earlier] == [key, key]
    assert all(map(backups.are_taken, earlier))
    assert [second[name] for name in ("site", "site_host")] == ["https://tandem.example.com", "one"]
    assert second["backup_options"] == "--keep-days 7"
    (first.folder / "web.pem").write_text("renewed")
    assert (second.folder / "site.pem").read_text() == "renewed"


@pytest.mark.parametrize("is_in_folder", [True, False])
def test_a_key_that_opens_earlier_backups_is_kept(earlier, load, installed, is_in_folder):
    ((earlier[0].folder if is_in_folder else installed) / "backup.key").write_text("own")
    load("backups").provide(earlier)
    assert [(machine.folder / "backup.key").read_text() for machine in earlier] == ["own", "own"]


@pytest.mark.parametrize(("chosen", "expected"), [(0, [False, False]), (1, [True, False])])
def test_backups_that_were_switched_off_stay_off(earlier, load, chosen, expected):
    earlier[chosen].update(backups="off")
    load("backups").provide(earlier)
    assert [load("backups").are_taken(machine) for machine in earlier] == expected
    load("backups").check(earlier[chosen])
