"""Backups and restores with tandemctl."""

import subprocess

from support.processes import program


def run_backup(stack, folder, *arguments, status=0, server=None):
    options = ["--server", server or stack.url, "--token-file", stack.directory / "tokens.json"]
    command = [program("tandemctl"), "backup", *arguments, *options]
    result = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    assert result.returncode == status, result.stdout
    return result.stdout


def restore(stack, folder, *flags, **options):
    return run_backup(stack, folder, "restore", "backup", "--keys", "keys", "--yes", *flags, **options)
