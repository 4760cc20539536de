"""Controls bench-route-driver, the program that acts as customers and agents."""

import json
import subprocess
import sys
from pathlib import Path


class Load:
    """Sends commands, each of which has one line of JSON as its reply. `errors` is the path of the program's log."""

    def __init__(self, process: subprocess.Popen[str], errors: str) -> None:
        assert process.stdin
        assert process.stdout
        self.process, self.errors = process, errors
        self.commands, self.replies = process.stdin, process.stdout

    def ask(self, *words: object) -> dict[str, float]:
        print(*words, file=self.commands, flush=True)
        while line := self.replies.readline():
            # A development node also prints its tokens.
            if line.startswith("{"):
                found: dict[str, float] = json.loads(line)
                for name, count in sorted(found.items()):
                    if name.startswith("failed."):
                        print(f"   {count:.0f} FAILED: {name.removeprefix('failed.')}", file=sys.stderr)
                return found
        tail = Path(self.errors).read_text()[-2000:]
        sys.exit(f"the load ended during '{words[0]}'; the end of {self.errors}: {tail}")

    def close(self) -> None:
        self.commands.close()
        self.process.wait(30)
