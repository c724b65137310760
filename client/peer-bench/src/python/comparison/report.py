"""Collects results, and writes their medians as a table and a chart."""

import sys
from enum import Enum
from html import escape
from statistics import median

from .loads import Result

BAR_PIXELS = 480
LINE_PIXELS = 18


class Phase(Enum):
    """Each has its own table."""

    COLD = "cold: from the moment it is ready"
    RESTART = "restarts, under 1,000 messages/s"
    WARM = "warm"


def figure(value: float) -> str:
    return f"{float(f'{value:.3g}'):,g}" if value >= 10 else f"{value:.2g}"


class Report:
    def __init__(self) -> None:
        self.rows: dict[str, dict[str, list[Result]]] = {}
        self.phases: dict[str, Phase] = {}
        self.notes: list[str] = []

    def add(self, row: str, product: str, result: Result, phase: Phase = Phase.WARM) -> None:
        self.phases[row] = phase
        self.rows.setdefault(row, {}).setdefault(product, []).append(result)
        print(f"{row}: {product} {self.cell([result])}", file=sys.stderr, flush=True)

    @staticmethod
    def cell(turns: list[Result]) -> str:
        cpu = [turn.cpu_micros for turn in turns if turn.cpu_micros is not None]
        return figure(median(turn.value for turn in turns)) + (f" ({figure(median(cpu))} µs)" if cpu else "")

    def tables(self) -> str:
        return "\n".join([self.table(phase) for phase in Phase if phase in self.phases.values()] + self.notes)

    def table(self, phase: Phase) -> str:
        lines = [f"| {phase.value} | Sluice | others |", "|---|---|---|"]
        for row, products in self.rows.items():
            if self.phases[row] != phase:
                continue
            others = [f"{name} {self.cell(turns)}" for name, turns in products.items() if name != "Sluice"]
            lines.append(f"| {row} | {self.cell(products['Sluice'])} | {'; '.join(others)} |")
        return "\n".join(lines) + "\n"

    def chart(self) -> str:
        """The rows with another product, each on its own scale."""
        shapes, y = [], 0
        for row, products in self.rows.items():
            values = {name: median(turn.value for turn in turns) for name, turns in products.items()}
            values.pop("baseline", None)
            if len(values) < 2:
                continue
            y += LINE_PIXELS * 3 // 2
            shapes.append(f'<text x="10" y="{y}" font-weight="bold">{escape(row)}</text>')
            for name, value in values.items():
                y += LINE_PIXELS
                width = round(BAR_PIXELS * value / (max(values.values()) or 1))
                colour = "#1565c0" if name == "Sluice" else "#9e9e9e"
                shapes.append(f'<text x="10" y="{y}">{name}</text>')
                shapes.append(f'<rect x="90" y="{y - 11}" width="{width}" height="13" fill="{colour}"/>')
                shapes.append(f'<text x="{96 + width}" y="{y}">{figure(value)}</text>')
        size = f'width="640" height="{y + LINE_PIXELS}"'
        head = f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="sans-serif" font-size="13">'
        return "\n".join([head, f'<rect {size} fill="white"/>', *shapes, "</svg>", ""])
