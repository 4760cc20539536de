"""The references of one document of every kind, and of the sample."""

from playwright.sync_api import expect

from support.every_kind import apply_every_kind
from support.fixtures import own_stack
from support.processes import ROOT
from support.tandemctl import Tandemctl

stack = own_stack()


def test_valid_documents_of_every_kind_have_no_faults_and_each_user_links_to_its_page(stack, centre, people, tmp_path):
    (tmp_path / "inputs").symlink_to(ROOT / "Tests/EndToEnd/tools/tandemctl/inputs")
    ctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))
    ctl("apply", "-f", "inputs/base.yaml")
    apply_every_kind(ctl)
    admin, users, causes = centre.admin, {}, set()

    for plane in ("configuration", "app-configuration"):
        for kind in admin.get(f"/{plane}/catalogue")["items"]:
            for document in admin.get(f"/{plane}/documents", kind=kind["id"])["items"]:
                use = admin.get("/references", kind=kind["id"], id=document["id"])
                causes |= set(use["causes"])
                users |= {each["kind"]: each for each in use["usedBy"]}

    assert {cause for cause in causes if not cause.endswith("is switched off.")} == set()
    assert "It uses the SMPP number “Texts”, which is switched off." in causes
    assert len(users) > 40
    page = people.signed_in(centre.user("Ada Novak", ["admin"]), "about:blank")
    for each in users.values():
        page.goto(each["link"])
        # A website is a part of its knowledge base's page.
        place = (
            page.get_by_role("main") if each["kind"] == "knowledge-websites" else page.get_by_role("heading", level=1)
        )
        expect(place, each["link"]).to_contain_text(each["name"])
