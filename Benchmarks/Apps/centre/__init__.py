"""The cost of a whole centre, with AGENTS ("500 5000") connected desktops, compared with BASE.

Chromium first uses each build's own desktop, widget and Live page, and their requests are recorded. Cheap clients then
replay that recording, so the load follows the build. docs/contributor/centre-benchmark.md explains the figures.
"""

from builds import builds, compared
from centre.crowd import measure_crowd
from centre.lone import measure_lone, recorded_counts
from centre.recorder import record
from centre.settings import SIZES
from centre.sizing import sizing_table
from figures import Figure, progress

IDLE_TARGET = 0.1
CHAT_TARGET = 0.25
DELAY_GROWTH_TARGET = 1.5


def run() -> list[Figure]:
    sides = [(build, build.run(record)) for build in builds()]
    results = [recorded_counts(recording) + build.run(measure_lone, recording) for build, recording in sides]
    for size in SIZES:
        # The ratios to BASE use the smallest size, and a build that polls would spend hours failing at the others.
        for figures, (build, recording) in zip(results, sides if size == SIZES[0] else sides[:1], strict=False):
            figures += build.run(measure_crowd, recording, size)
    targets = {f"centre.{SIZES[0]}.idle.cpu": IDLE_TARGET, f"centre.{SIZES[0]}.chat.cpu": CHAT_TARGET}
    merged = compared([figures + _delay_growth(figures) for figures in results], targets)
    progress(f"Sizing\n{sizing_table({figure.name: figure.value for figure in merged})}")
    headlines = [f"{name}.to_base" for name in targets if len(sides) > 1]
    headlines += ["centre.delay.growth"] * (len(SIZES) > 1) + [f"centre.{SIZES[-1]}.shift_start.refused"]
    if missing := sorted(set(headlines) - {figure.name for figure in merged}):
        progress(f"No result for {', '.join(missing)}: work was unfinished, or too little to measure")
    merged.append(Figure("centre.missing_headlines", len(missing), "figures", 0, is_guarantee=True))
    return sorted(merged, key=lambda figure: figure.name in headlines)


def _delay_growth(figures: list[Figure]) -> list[Figure]:
    values = {figure.name: figure.value for figure in figures}
    small, large = (values.get(f"centre.{size}.chat.delay.p50") for size in (SIZES[0], SIZES[-1]))
    if len(SIZES) == 1 or small is None or large is None:
        return []
    return [Figure("centre.delay.growth", large / small, "times", DELAY_GROWTH_TARGET)]
