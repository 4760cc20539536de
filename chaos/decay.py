"""What a bad disk does to the files of a node that does not run (docs/log-format.md says what the node makes of it)."""
import glob
import os

FILES = {"log": "log/*.wal", "snapshot": "snapshots/*.snap", "archive": "archive/*/*.arc"}


def overwrite(file, place, written, dice):
    length = min(dice.randrange(1, 4096), max(1, written // 4), written - place)
    file.write(dice.randbytes(length))
    return f"{length} bytes overwritten"


def flip(file, place, written, dice):
    byte = os.pread(file.fileno(), 1, place) or b"\0"
    file.write(bytes([byte[0] ^ 1 << dice.randrange(8)]))
    return "one bit flipped"


def cut(file, place, written, dice):
    file.truncate(place)
    return "cut off"


def zero(file, place, written, dice):
    file.write(bytes(written - place))
    return "zeros to the end"


HARMS = (overwrite, flip, cut, zero)


def one_round(dice):
    """(kind of file, harm): each harm to the log, one to a snapshot and one to an archive, in an order that is drawn."""
    due = [("log", harm) for harm in HARMS] + [(kind, dice.choice(HARMS)) for kind in ("snapshot", "archive")]
    dice.shuffle(due)
    return due


def strike(folder, kind, harm, dice):
    """Harms one file of a data directory. Returns its path there and what was done; no path when it has no such file."""
    paths = sorted(glob.glob(FILES[kind], root_dir=folder))
    if not paths:
        return None, f"no {kind} file yet"
    path = dice.choice(paths)
    with open(os.path.join(folder, path), "r+b") as file:
        # Most of a segment is zeros that nobody has written to.
        written = max(1, len(file.read().rstrip(b"\0")))
        place = dice.randrange(written)
        file.seek(place)
        return path, f"{path}: {harm(file, place, written, dice)} at byte {place} of {written}"
