"""One row of the result table."""

from dataclasses import dataclass


@dataclass
class Figure:
    id: str
    name: str
    value: float | None
    n: int
    goal: float | None = None
    interval: tuple[float, float] | None = None
    lower_is_better: bool = False

    def __str__(self):
        value = "-" if self.value is None else f"{self.value:.3f}"
        span = f"{self.interval[0]:.3f}..{self.interval[1]:.3f}" if self.interval else ""
        return f"{self.id:11} {self.name:54} {value:>9} {span:>13}  n={self.n:<5} {self.verdict()}"

    def verdict(self):
        if self.goal is None:
            return ""
        sign = -1 if self.lower_is_better else 1
        met = self.value is not None and sign * (self.value - self.goal) >= -1e-9
        return f"goal {self.goal:g} {'met' if met else 'MISSED'}"
