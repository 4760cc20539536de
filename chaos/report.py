"""A run as a page: the verdict first, then what was done against what clients had, second by second."""
import html
import threading
import time

PAUSE = 2.0
WIDTH, LEFT, ROW = 1100, 110, 16
BANDS = (("writes a second", "#2a6", False), ("slowest write, s", "#c60", False), ("changes of leader", "#55a", True))
HEIGHT = 90
STEP = 1.0


class Elections:
    """Looks again and again how often nodes have become leaders, until it is stopped."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.seen = {}
        self.found = []
        self.is_over = threading.Event()
        self.thread = threading.Thread(target=self.look, daemon=True)
        self.thread.start()

    def look(self):
        while not self.is_over.wait(PAUSE):
            for name in self.cluster.names:
                samples = self.cluster.metrics(name)
                if samples is None:
                    continue
                count = sum(value for sample, value in samples.items() if sample.startswith("tandem_leader_changes_total"))
                # Counters begin anew with each start.
                before = self.seen.get(name, count)
                self.found.append((time.monotonic(), count - before if count >= before else count))
                self.seen[name] = count

    def stop(self):
        self.is_over.set()
        self.thread.join(2 * PAUSE + 10)


def page(path, title, span, tally, lines, writes, elections):
    """Writes the page.

    `writes`: (sent first, sent last, acknowledged) of each write; `elections`: (time, new leaders since the last look), all by one clock.
    """
    seconds = max(1, int((span[1] - span[0]) / STEP) + 1)
    rates, slowest, leaders = [0.0] * seconds, [0.0] * seconds, [0.0] * seconds
    for sent, _, acknowledged in writes:
        place = int((acknowledged - span[0]) / STEP)
        if 0 <= place < seconds:
            rates[place] += 1 / STEP
            slowest[place] = max(slowest[place], acknowledged - sent)
    for time, count in elections:
        place = int((time - span[0]) / STEP)
        if 0 <= place < seconds:
            leaders[place] += count
    broken = "".join(f"<li>{html.escape(text)}</li>" for text in tally.broken)
    verdict = f"{len(tally.broken)} promises broken" if tally.broken else "All promises held"
    rows = "".join(f"<tr><td>{html.escape(name)}</td><td>{html.escape(str(value))}</td></tr>" for name, value in lines)
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"""<!doctype html><html lang="en"><meta charset="utf-8"><title>{html.escape(title)}</title>
<style>body{{font:14px system-ui;margin:2em;max-width:{WIDTH + LEFT}px}}h1{{color:{'#b00' if tally.broken else '#171'}}}
td{{padding:2px 12px 2px 0;vertical-align:top}}text{{font-size:11px;fill:#444}}</style>
<h1>{verdict}</h1><ul>{broken}</ul><p>{html.escape(title)}</p>
{drawing(span, tally.timeline, (rates, slowest, leaders))}
<table>{rows}</table></html>
""")


def drawing(span, timeline, values):
    """Faults as bars, a row for each kind, above the curves."""
    kinds = sorted({name for name, *_ in timeline})
    scale = WIDTH / max(1.0, span[1] - span[0])
    parts, top = [], ROW
    for kind in kinds:
        parts.append(f'<text x="0" y="{top + 11}">{html.escape(kind)}</text>')
        for name, began, ended, notes in timeline:
            if name == kind:
                parts.append(f'<rect x="{LEFT + (began - span[0]) * scale:.1f}" y="{top}" height="{ROW - 4}" '
                             f'width="{max(1.5, (ended - began) * scale):.1f}" fill="#d88">'
                             f"<title>{html.escape('; '.join(notes))}</title></rect>")
        top += ROW
    for (name, colour, is_bars), series in zip(BANDS, values):
        top += 14
        parts.append(curve(series, top, colour, is_bars))
        parts.append(f'<text x="0" y="{top + 11}">{name}</text><text x="0" y="{top + 25}">at most {max(series):.3g}</text>')
        top += HEIGHT
    for minute in range(int((span[1] - span[0]) / 60) + 1):
        x = LEFT + minute * 60 * scale
        parts.append(f'<line x1="{x:.1f}" x2="{x:.1f}" y1="0" y2="{top}" stroke="#ddd"/>'
                     f'<text x="{x + 2:.1f}" y="{top + 12}">{minute} min</text>')
    return f'<svg width="{WIDTH + LEFT}" height="{top + 20}">{"".join(parts)}</svg>'


def curve(series, top, colour, is_bars):
    most = max(series) or 1.0
    step = WIDTH / len(series)
    points = [(LEFT + number * step, top + HEIGHT - value / most * HEIGHT) for number, value in enumerate(series)]
    if is_bars:
        return "".join(f'<rect x="{x:.1f}" y="{y:.1f}" width="{max(1.0, step):.1f}" height="{top + HEIGHT - y:.1f}" '
                       f'fill="{colour}"/>' for x, y in points if y < top + HEIGHT)
    return f'<polyline fill="none" stroke="{colour}" points="{" ".join(f"{x:.1f},{y:.1f}" for x, y in points)}"/>'
