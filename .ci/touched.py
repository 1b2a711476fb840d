"""Which tests a changed file touches (docs/develop/testing.md)."""

import re
from dataclasses import dataclass, field
from posixpath import basename, dirname

from sources import TEST_PROJECTS, Source, Sources, is_story

# What more test classes or route folders name than this is shared code.
SHARED_FROM: int = 12

CLIENT: str = "Web/ClientApp/"
SCREENS: str = "Web.Tests/Browser/EveryScreenTests"
SOUND: list[str] = [
    "Web.Tests/Browser/Sound/",
    "Web.Tests/Browser/VoiceStoryTests",
    "Web.Tests/Browser/FirstDayTests.Voice",
]

# What no folder's name tells: a pattern for changed paths, and their tests.
ALSO: dict[str, list[str]] = {
    r"^(Grains|Web)/.*/([Vv]oice|sound|Turns)/": SOUND,
    r"^Grains/Core/Commands/|^Web/Core/Api/Re(peats|questContent)\.cs": [
        "Web.Tests/Matrix/Repeats/"
    ],
    r"^Grains/Core/Edits/": ["Web.Tests/Matrix/Edits/"],
    r"^Web/Core/Security/": ["Web.Tests/Attacks/"],
    r"^Web/Live/": ["Web.Tests/Faults/"],
    r"^Storage/": ["Grains.Tests/Core/Storage/"],
    r"^(Storage|Grains/Admin)/Backups/": [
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
    elif re.match(r"(Grains|Web)/\w+/", path):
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


def _by_server(file: Source, sources: Sources) -> Touched:
    _, area, *feature = dirname(file.path).split("/")
    place = "/".join([area, *feature[:1]])

    def tests_of(folder: str) -> set[str]:
        starts = (f"{project}{folder}/" for project in TEST_PROJECTS)
        return sources.tests_below(*starts)

    callers = _unless_shared(
        {
            dirname(it.path) + "/"
            for it in sources.below("Web/")
            if it.words & file.types.keys()
        }
    )
    routes = sources.routes_below(f"Web/{place}/", *callers)
    return Touched(
        (tests_of(place) or tests_of(area)) | _users(file, sources),
        routes or sources.routes_below(f"Web/{area}/"),
    )


def _by_tests(file: Source, sources: Sources) -> Touched:
    if own := sources.tests_in([file]):
        return Touched(own)
    if script := re.search(r"/Matrix/Areas/(\w+?)(Objects)?\.", file.path):
        return Touched(routes=sources.routes_below(f"Web/{script[1]}/"))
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
