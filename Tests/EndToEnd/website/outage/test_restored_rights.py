"""An outage of PostgreSQL brings back no right that a restore has taken away."""

from support.api import refused
from support.backups import restore, run_backup
from support.centre import Centre
from support.fixtures import own_stack
from support.visitor import message

stack = own_stack()


def test_a_deployment_that_a_restore_removes_takes_no_message(stack, site, postgres, start_instance, tmp_path):
    state, files = tmp_path / "state", tmp_path / "files"
    state.mkdir()
    apps = start_instance(health={"stateDirectory": str(state)}, files={"directory": str(files)})
    apps.wait_until_ready()
    with Centre(stack, site.origin, apps.url) as centre:
        centre.queue("Before")
        run_backup(stack, tmp_path, "create", "backup", "--keys", "keys", server=apps.url)
        chat = centre.chat()
        restore(stack, tmp_path, "--applications-only", "--replace-applications", server=apps.url)
        apps.kill()

        with postgres.stopped():
            apps.launch()
            apps.wait_until_listening()
            refused(chat.visitor.api.request("POST", "/widget/messages", message("No")), 503)
