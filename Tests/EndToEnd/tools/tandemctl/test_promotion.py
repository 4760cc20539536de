"""One `apply` takes an export to an empty installation."""

import json

from support.stack import Stack
from support.tandemctl import Tandemctl

PREFERRING = """
skills: [{id: tax, name: Taxes}]
agents: [{id: ben, name: Ben}]
flows:
  - id: taxes
    name: Taxes
    steps: [{id: go, type: transfer, queue: support, skills: [tax], preferredAgents: [{agent: ben, score: 80}]}]
    tests: [{name: Expert, expect: {skills: [tax], preferredAgents: [{agent: ben, score: 80}]}}]
"""
SAME_NUMBER = """
organization: {country: SE}
serviceLines:
  - {id: local, name: Local, queue: support, addresses: ["21234567"]}
  - {id: oslo, name: Oslo, queue: support, addresses: ["+4721234567"]}
"""


def test_the_samples_export_is_applied_to_an_empty_installation(tmp_path):
    with Stack(sample=True) as sample:
        source = Tandemctl(tmp_path, sample.url, sample.token("admin"))
        export = source("export", "-o", "json")

    with Stack() as empty:
        target = Tandemctl(tmp_path, empty.url, empty.token("admin"))
        target.apply(export)
        assert json.loads(target("export", "-o", "json")) == json.loads(export)


def test_a_flows_test_sees_the_skills_and_agents_of_its_own_file(ctl):
    ctl.apply(PREFERRING)

    assert ctl.apply(PREFERRING).startswith("unchanged")


def test_a_country_that_gives_two_lines_one_number_is_refused(ctl):
    ctl.apply(SAME_NUMBER)

    assert "service lines local and oslo the number +4721234567" in ctl.apply("organization: {country: NO}", status=1)
