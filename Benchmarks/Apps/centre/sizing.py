"""Derives the table of the sizing guide from a run's results."""

from collections.abc import Mapping

from centre.meter import PROGRAMS
from centre.settings import SIZES

SEATS = (500, 5_000, 50_000)
SECONDS_BETWEEN_CHATS = 120
HEADER = (
    "| Seats | Chats a second | Busy cores: all nodes | All instances | PostgreSQL "
    "| GB: one node | All instances | Measured with |\n|---|---|---|---|---|---|---|---|"
)


def sizing_table(values: Mapping[str, float]) -> str:
    """Returns Markdown. Each row scales the nearest size whose agents all connected and whose chats all ended."""
    sizes = [
        size
        for size in SIZES
        if values.get(f"centre.{size}.idle.connected") == size and f"centre.{size}.chat.cpu" in values
    ]
    if not sizes:
        return "No size has complete results."
    return "\n".join([HEADER, *(_row(values, seats, sizes) for seats in SEATS)])


def _row(values: Mapping[str, float], seats: int, sizes: list[int]) -> str:
    size = min(sizes, key=lambda size: abs(size - seats))
    chats = seats / SECONDS_BETWEEN_CHATS

    def idle(name: str) -> float:
        empty, connected = (values[f"centre.{size}.{phase}.{name}"] for phase in ("empty", "idle"))
        return empty + max(0, connected - empty) * seats / size

    cores = [(idle(f"cpu.{name}") + chats * values[f"centre.{size}.chat.cpu.{name}"]) / 1000 for name in PROGRAMS]
    # Agents take memory before they sign in, so only two sizes show all of the growth.
    first, last = sizes[0], sizes[-1]

    def gigabytes(name: str) -> str:
        if first == last and seats != size:
            return "unknown"
        small, large, near = (values[f"centre.{each}.idle.memory.{name}"] for each in (first, last, size))
        return f"{(near + max(0, large - small) * (seats - size) / max(1, last - first)) / 1000:.1f}"

    cells = [f"{seats:,}", f"{chats:.0f}", *(f"{count:.1f}" for count in cores), gigabytes("node"), gigabytes("apps")]
    return f"| {' | '.join(cells)} | {size:,} agents |"
