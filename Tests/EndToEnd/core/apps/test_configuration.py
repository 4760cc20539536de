"""Saved documents fit their forms' schemas, according to an independent validator."""

import jsonschema
import pytest

from support.api import pointers


@pytest.fixture
def document(centre, kind):
    topics = [{"id": "help", "label": "Help", "queue": centre.queue()}]
    return {
        "standard-responses": {"name": "First", "text": "Hello", "division": centre.division},
        "web-deployments": {"name": "First", "allowedOrigins": ["self"], "topics": topics, "division": centre.division},
        "roles": {"name": "First", "permissions": ["responses.read"]},
    }[kind]


@pytest.fixture
def path(centre, kind):
    return f"/{kind}/{centre.id('document')}"


@pytest.mark.parametrize("kind", ["standard-responses", "web-deployments", "roles"])
def test_a_document_that_was_read_can_be_saved_and_fits_the_forms_schema(centre, kind, path, document):
    view = centre.admin.put(path, document)
    assert centre.admin.put(path, view) == view
    assert pointers(centre.admin.request("PUT", path, view | {"id": "another"})) == ["/id"]

    [schema] = [item["schema"] for item in centre.admin.get("/configuration-kinds")["items"] if item["id"] == kind]
    jsonschema.validate({key: value for key, value in view.items() if key != "id"}, schema)
