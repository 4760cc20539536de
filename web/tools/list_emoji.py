#!/usr/bin/env python3
"""Prints the emoji picker's list as a JavaScript string, from the Unicode data that Debian installs.

A line is a group's name, or `emoji|name|subgroup`, followed by `|t` if the emoji takes a skin tone.
"""

import json
import re
import sys
from pathlib import Path

SOURCE = Path("/usr/share/unicode/emoji/emoji-test.txt")
# Customers' older phones show later emoji as boxes.
NEWEST_VERSION = 13.0
MEDIUM_TONE = "\U0001f3fd"
ENTRY = re.compile(r"; fully-qualified +# (\S+) E([\d.]+) (.+)")


def picker_lines(source: str) -> list[str]:
    known = {emoji for emoji, _, _ in ENTRY.findall(source)}
    lines, subgroup = [], ""
    for line in source.splitlines():
        if line.startswith("# group: ") and line != "# group: Component":
            lines.append(line.removeprefix("# group: "))
        elif line.startswith("# subgroup: "):
            subgroup = line.removeprefix("# subgroup: ")
        elif (entry := ENTRY.search(line)) and float(entry[2]) <= NEWEST_VERSION and "skin tone" not in entry[3]:
            emoji = entry[1]
            has_tones = emoji[0] + MEDIUM_TONE + emoji[1:].removeprefix("\ufe0f") in known
            lines.append(f"{emoji}|{entry[3]}|{subgroup}" + "|t" * has_tones)
    return lines


if __name__ == "__main__":
    if not SOURCE.exists():
        sys.exit("The Debian package unicode-data is not installed. Run Scripts/setup, then try again.")
    text = json.dumps("\n".join(picker_lines(SOURCE.read_text(encoding="utf-8"))), ensure_ascii=False)
    sys.stdout.buffer.write(text.encode())
