"""How tandem-deploy edits an operator's files. Tests/Installation runs it on machines."""

import random

import pytest
import yaml


def test_replacing_a_key_keeps_the_other_keys_and_their_comments(load, tmp_path):
    generator, file = random.Random(1), tmp_path / "apps.yaml"
    forms = [" 1", " {a: b} # why", "\n  a: 1\n\n# inner\n  files: 2", "\n- a\n- b", " [\n  a,\n]", " |\n  files: x"]
    for _ in range(200):
        keys = generator.sample(["files", "filesystem", "listen", "web"], 3)
        entries = {key: f"# About {key}\n{key}:{generator.choice(forms)}\n" for key in keys}
        file.write_text("".join(entries.values()), newline=generator.choice(["\n", "\r\n"]))
        document = load("documents").Document(file)
        before, value = document.values, generator.choice([None, {"directory": '/é "x" \\1'}])
        document.set("files", value)
        assert yaml.safe_load(document.text) == {key: each for key, each in {**before, "files": value}.items() if each}
        assert all(text in document.text for key, text in entries.items() if key != "files")


@pytest.mark.parametrize("text", ["{files: 1}", "files: &a 1\nweb: *a", "- files", "files: ["])
def test_a_file_that_cannot_be_edited_safely_is_named(load, tmp_path, text):
    (tmp_path / "apps.yaml").write_text(text)
    with pytest.raises(load("system").Failure, match="apps.yaml"):
        load("documents").Document(tmp_path / "apps.yaml").set("files", 2)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("events { worker_connections 768; }", "events { worker_connections 30000; }"),
        ("events { worker_connections 50000; }", "events { worker_connections 50000; }"),
        ("events {\n# worker_connections 1;\n}", "events {\n\tworker_connections 30000;\n# worker_connections 1;\n}"),
    ],
)
def test_the_limits_of_nginx_are_raised_once_and_never_lowered(load, before, after):
    raised = load("nginx").with_raised_limits
    assert raised(raised(before)) == raised(before) == f"worker_rlimit_nofile 60000;\n{after}"


def test_each_server_of_a_site_loses_its_error_log_unless_it_has_chosen_one(load):
    upstream, chosen = "upstream a {\n    server b:1;\n}\n", "server {\n    error_log /var/log/own.log;\n}\n"
    private = load("nginx").without_error_logs
    site = private(upstream + "server {\n    # error_log x;\n}\n" + chosen)
    assert site == private(site) == upstream + "server {\n    error_log /dev/null;\n    # error_log x;\n}\n" + chosen
