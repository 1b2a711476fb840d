"""Which tests a changed file touches (docs/develop/testing.md)."""

import re
from dataclasses import dataclass, field
from posixpath import basename, dirname

from sources import TEST_PROJECTS, Source, Sources, is_story

# What more test classes name than this is shared code.
SHARED_FROM: int = 12

# The folders that are not named after their area, as in SourceFile.cs.
AREAS: dict[str, str] = {
    **dict.fromkeys(["Storage", "Http"], "Core"),
    **dict.fromkeys(
        ["Members", "Branches", "VirtualBranches"], "Organisation"
    ),
    "Meetings": "Gatherings",
    "Sockets": "Live",
}

CLIENT: str = "Web/ClientApp/"
SCREENS: str = "Web.Tests/Browser/EveryScreenTests"
SOUND: list[str] = [
    "Web.Tests/Browser/Sound/",
    "Web.Tests/Browser/VoiceStoryTests",
    "Web.Tests/Browser/FirstDayTests.Voice",
]

# What no folder's name tells: a pattern for changed paths, and their tests.
ALSO: dict[str, list[str]] = {
    r"^(Grains|Modules|Web)/.*/([Vv]oice|sound|Turns)/": SOUND,
    r"^Platform/(Core/Commands/|Http/Api/Re(peats|questContent)\.cs)": [
        "Web.Tests/Matrix/Repeats/"
    ],
    r"^Platform/Core/Edits/": ["Web.Tests/Matrix/Edits/"],
    r"^Platform/Http/Security/": ["Web.Tests/Attacks/"],
    r"^(Web/Live|Platform/Sockets)/": ["Web.Tests/Faults/"],
    r"^Platform/Storage/": ["Grains.Tests/Core/Storage/"],
    r"^(Platform/Storage|Modules/Admin)/Backups/": [
        "Web.Tests/Admin/Backups/",
        "Web.Tests/Releases/Restores/",
    ],
    r"^(Silo|deploy)/": ["Web.Tests/Hosting/"],
    r"^Demo/Seed/": ["Web.Tests/Hosting/Demo", "Web.Tests/Browser/Demo"],
    r"^samples/": ["Web.Tests/Live/SampleTests"],
    r"^release/(recorded|last)/": ["Web.Tests/Releases/"],
}


@dataclass
class Touched:
    classes: set[str] = field(default_factory=set)
    routes: set[str] = field(default_factory=set)

    def add(self, other: "Touched") -> None:
        self.classes |= other.classes
        self.routes |= other.routes


def touched_by(path: str, sources: Sources) -> Touched:
    file = sources.file(path)
    if path.endswith(".md"):
        return Touched()
    if path.startswith(CLIENT):
        touched = _by_client(path, sources)
    elif path.startswith(TEST_PROJECTS):
        touched = _by_tests(file, sources)
    elif re.match(r"(Platform|Grains|Modules|Web)/\w+/", path):
        touched = _by_server(file, sources)
    else:
        touched = Touched(_users(file, sources))
    for pattern, starts in ALSO.items():
        if re.search(pattern, path):
            touched.classes |= sources.tests_below(*starts)
    return touched


def _unless_shared(found: set[str]) -> set[str]:
    return found if len(found) <= SHARED_FROM else set()


def _users(file: Source, sources: Sources) -> set[str]:
    """The tests that name one of the file's types."""
    return {
        name
        for declared in file.types
        for name in _unless_shared(sources.tests_naming([declared]))
        if file.path.startswith("Web.Tests/") or not is_story(name)
    }


def _routes_of(area: str, feature: str, sources: Sources) -> set[str]:
    folder = "Meetings" if area == "Gatherings" else area
    folders = [folder, "Http"] if area == "Core" else [folder]
    tops = ("Platform", "Modules", "Web")
    return sources.routes_below(
        *(f"{top}/{it}/{feature}" for top in tops for it in folders)
    )


def _by_server(file: Source, sources: Sources) -> Touched:
    _, folder, *below = dirname(file.path).split("/")
    area = AREAS.get(folder, folder)
    feature = f"{below[0]}/" if below else ""

    def tests_of(place: str) -> set[str]:
        starts = (f"{project}{place}" for project in TEST_PROJECTS)
        return sources.tests_below(*starts)

    tests = tests_of(f"{area}/{feature}") or tests_of(f"{area}/")
    routes = _routes_of(area, feature, sources)
    return Touched(
        tests | _users(file, sources), routes or _routes_of(area, "", sources)
    )


def _by_tests(file: Source, sources: Sources) -> Touched:
    if own := sources.tests_in([file]):
        return Touched(own)
    if script := re.search(r"/Matrix/Areas/(\w+?)(Objects)?\.", file.path):
        return Touched(routes=_routes_of(script[1], "", sources))
    if re.search(r"Tests(/Support|/Browser|/Matrix)?$", dirname(file.path)):
        return Touched(_users(file, sources))
    beside = sources.tests_below(dirname(file.path) + "/")
    return Touched(beside | _users(file, sources))


def _by_client(path: str, sources: Sources) -> Touched:
    if path.startswith(CLIENT + "tests/") or basename(path) == "openapi.json":
        return Touched()
    folder = dirname(path)
    if re.match(CLIENT + r"src/(?!shared)\w+/\w+", folder):
        area = "/".join(folder.split("/")[:5])
        stories = sources.stories_of(folder) or sources.stories_of(area)
    else:
        stories = _unless_shared(sources.stories_of(folder))
    return Touched(stories | sources.tests_below(SCREENS))
