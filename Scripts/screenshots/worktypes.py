"""The pictures of worktypes and workbins, with the manual's example."""

import subprocess
from collections.abc import Callable
from tempfile import NamedTemporaryFile

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.processes import ROOT, program
from support.site import Site
from support.stack import Stack


def apply_example(stack: Stack) -> None:
    example = (ROOT / "docs/administrator/worktypes.md").read_text().split("```")[1].removeprefix("yaml")
    with NamedTemporaryFile("w") as token:
        print(stack.token("admin"), file=token, flush=True)
        command = [str(program("tandemctl")), "apply", "-f", "-", "--server", stack.url, "--token-file", token.name]
        subprocess.run(command, input=example, text=True, check=True, stdout=subprocess.DEVNULL)


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack(sample=True) as stack, People(browser, stack.url, site) as people:
        apply_example(stack)
        page = people.signed_in(stack.sample_user("admin"), "/automation/worktypes", **screen)
        link = page.get_by_role("link", name="Damage claim")
        expect(link).to_be_visible()
        save(page, "worktypes.png")
        link.click()
        for title in ["Statuses", "Deadlines"]:
            section = page.locator("section", has=page.get_by_role("heading", name=title))
            section.evaluate("node => { node.scrollIntoView(); node.closest('.ui-page-body').scrollBy(0, -20); }")
            save(page, f"worktype-{title.lower()}.png")
        page.goto(f"{stack.url}/automation/workbins/late-claims")
        expect(page.get_by_label("Open to")).to_be_visible()
        save(page, "workbin-editor.png")
        assert not people.errors, people.errors
