"""plan.py [FILE]: says what the gate will run, why, and for about how long.

FILE gets the long tests that the gate adds, as GatePlan.cs reads them.
"""

import re
import subprocess
import sys
import textwrap
from collections import defaultdict
from dataclasses import dataclass, field
from pathlib import Path
from posixpath import dirname

from sources import Sources, is_story
from touched import Touched, touched_by

PARTS: tuple[str, ...] = ("postgres", "sweeps", "browser", "sound")
FIXED: str = (
    "the build with analyzers, the linters and the client's tests; the quick "
    "tests on SQLite; the authorization matrix; the releases' contracts and "
    "data; migrations and storage on PostgreSQL; the main stories"
)
LIMIT_MINUTES: int = 30
# For a class that costs.tsv doesn't know yet.
GUESSED_SECONDS: float = 5
# These have a row for each route.
SWEEPS = re.compile(r"\.Matrix\.|\.(Injection|LookAlike)Tests$")


@dataclass
class Part:
    name: str
    commit: str | None
    # Seconds that each class adds to the gate.
    costs: dict[str, float]
    touched: Touched = field(default_factory=Touched)
    by_folder: dict[str, Touched] = field(
        default_factory=lambda: defaultdict(Touched)
    )


class Plan:
    def __init__(self, root: Path) -> None:
        self._root = root
        listed = self._git("ls-files", "-co", "--exclude-standard")
        self._sources = Sources(root, listed or [])
        self._costs: dict[str, dict[str, float]] = defaultdict(dict)
        for tier, name, seconds in self._table("costs.tsv"):
            self._costs[tier][name] = float(seconds)
        self._known = {name for it in self._costs.values() for name in it}
        self._touched: dict[str, Touched] = {}
        passed = {it[0]: it[1] for it in self._table("passed.txt")}
        self.parts = [self._plan(it, passed.get(it)) for it in PARTS]

    def lines(self) -> list[str]:
        return [
            f"{part.name}\t{name}"
            for part in self.parts
            for name in sorted(part.touched.classes | part.touched.routes)
        ]

    def describe(self) -> list[str]:
        seconds = self._costs["gate"].get("everything", 0)
        said = _wrapped(f"The fixed part, {_about(seconds)}: {FIXED}.", "")
        for part in self.parts:
            said += self._describe(part)
            seconds += self._seconds(part)
        said.append(f"In all {_about(seconds)}, on two idle cores.")
        if seconds > LIMIT_MINUTES * 60:
            said.append(
                f"That is over {LIMIT_MINUTES} minutes. Commit, run ./hub test"
                " --long, and commit .ci/passed.txt."
            )
        return said

    def _plan(self, name: str, commit: str | None) -> Part:
        changed = self._changed_since(commit) if commit else None
        known = None if changed is None else commit
        part = Part(name, known, self._costs[name])
        for path in changed or []:
            if path not in self._touched:
                self._touched[path] = touched_by(path, self._sources)
            touched = Touched(
                self._touched[path].classes,
                self._touched[path].routes if name in PARTS[:2] else set(),
            )
            part.touched.add(touched)
            part.by_folder[dirname(path)].add(touched)
        return part

    def _priced(self, part: Part, classes: set[str]) -> dict[str, float]:
        """Those that had tests in this part at the last count, or are new."""
        return {
            name: part.costs.get(name, GUESSED_SECONDS)
            for name in sorted(classes)
            if name in part.costs
            or name not in self._known
            and part.name == ("browser" if is_story(name) else "postgres")
        }

    def _seconds(self, part: Part) -> float:
        classes, routes = part.touched.classes, part.touched.routes
        swept = sum(
            seconds
            for name, seconds in part.costs.items()
            if SWEEPS.search(name) and name not in classes
        )
        share = len(routes) / (len(self._sources.routes_below("")) or 1)
        return sum(self._priced(part, classes).values()) + swept * share

    def _describe(self, part: Part) -> list[str]:
        if part.commit is None:
            return [
                f"{part.name}: nothing is added. It has no recorded commit, or"
                " this checkout has no git history back to it."
            ]
        said: list[str] = []
        for folder, touched in sorted(part.by_folder.items()):
            priced = self._priced(part, touched.classes)
            names = [it.rpartition(".")[2] for it in priced]
            if routes := len(touched.routes):
                names.append(f"the matrix's sweeps of {routes} route(s)")
            if names:
                said += _wrapped(f"{folder}: {', '.join(names)}", "  ")
        since = f"since {part.commit[:9]}"
        if not said:
            return [f"{part.name}: no change {since} touches it."]
        seconds = _about(self._seconds(part))
        return [f"{part.name}, {seconds}, for changes {since} in", *said]

    def _changed_since(self, commit: str) -> list[str] | None:
        changed = self._git("diff", "--name-only", "--no-renames", commit)
        new = self._git("ls-files", "-o", "--exclude-standard")
        return None if changed is None or new is None else changed + new

    def _git(self, command: str, *arguments: str) -> list[str] | None:
        try:
            done = subprocess.run(
                ["git", command, "-z", *arguments],
                cwd=self._root,
                capture_output=True,
                encoding="utf-8",
            )
        except FileNotFoundError:
            return None
        return None if done.returncode else done.stdout.split("\0")[:-1]

    def _table(self, name: str) -> list[list[str]]:
        file = self._root / ".ci" / name
        lines = file.read_text("utf-8").splitlines() if file.exists() else []
        return [it.split() for it in lines if it and not it.startswith("#")]


def _about(seconds: float) -> str:
    return f"about {max(1, round(seconds / 60))} min"


def _wrapped(text: str, indent: str) -> list[str]:
    return textwrap.wrap(
        text, 120, initial_indent=indent, subsequent_indent=indent + "  "
    )


if __name__ == "__main__":
    plan = Plan(Path(__file__).resolve().parent.parent)
    print("\n".join(plan.describe()))
    for target in sys.argv[1:]:
        lines = "".join(f"{it}\n" for it in plan.lines())
        Path(target).write_text(lines, "utf-8")
