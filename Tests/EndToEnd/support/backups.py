"""Backups and restores with tandemctl."""

import subprocess

from support.processes import program


def run_backup(stack, folder, *arguments, status=0, server=None):
    options = ["--server", server or stack.url, "--token-file", stack.directory / "tokens.json"]
    if arguments[0] in ("create", "keys") and "--identity" not in arguments:
        options.append("--unencrypted")
    command = [program("tandemctl"), "backup", *arguments, *options]
    result = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    assert result.returncode == status, result.stdout
    return result.stdout


def restore(stack, folder, *flags, **options):
    return run_backup(stack, folder, "restore", "backup", "--keys", "keys", "--yes", *flags, **options)


def back_up(stack, folder):
    run_backup(stack, folder, "create", "backup", "--keys", "keys")


def roll_back(stack, folder, *agents):
    """Restores the applications beside the living cluster, and signs the agents in again."""
    output = restore(stack, folder, "--applications-only", "--replace-applications")
    for agent in agents:
        agent.user.renew_session()
    return output
