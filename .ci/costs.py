"""costs.py RESULTS GATE_SECONDS: prints what each class of a run cost.

A class gets its share of its suite's processor time, spread over two cores.
Sound plays in real time and alone, so it costs as long as it takes.
"""

import re
import sys
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

BUSY_CORES: float = 1.8


def durations(report: Path) -> dict[str, float]:
    found: dict[str, float] = defaultdict(float)
    for result in ElementTree.parse(report).iterfind(".//{*}UnitTestResult"):
        name = result.attrib["testName"].partition("(")[0].rpartition(".")[0]
        hours, minutes, seconds = result.get("duration", "0:0:0").split(":")
        found[name] += int(hours) * 3600 + int(minutes) * 60 + float(seconds)
    return found


def costs(results: Path) -> dict[tuple[str, str], float]:
    found: dict[tuple[str, str], float] = defaultdict(float)
    for report in results.glob("*.trx"):
        tier = re.findall(r"\((\w+)\)", report.name)[0]
        took = durations(report)
        processor = float(report.with_suffix(".time").read_text())
        scale = processor / BUSY_CORES / sum(took.values())
        for name, seconds in took.items():
            found[tier, name] += seconds * (1 if tier == "sound" else scale)
    return found


if __name__ == "__main__":
    print("# Seconds that a class adds to a run. ./hub test --all writes this")
    print("# into artifacts/results; copy it here when --plan is far off.")
    print(f"gate\teverything\t{sys.argv[2]}")
    for (tier, name), seconds in sorted(costs(Path(sys.argv[1])).items()):
        print(f"{tier}\t{name}\t{seconds:.0f}")
