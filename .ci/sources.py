"""The repository's test classes and routes, read without building it."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

TEST_PROJECTS: tuple[str, ...] = ("Grains.Tests/", "Web.Tests/")

_TYPE = re.compile(
    r"^(?:public|internal) [a-z ]*?\b(?:class|record|interface|enum)"
    r"(?: struct)? (\w+)(?:<[^>]*>)?(?:\([^)]*\))?(?:\s*: (\w+))?",
    re.MULTILINE,
)
_NAMESPACE = re.compile(r"^namespace ([\w.]+);", re.MULTILINE)
_HAS_TESTS = re.compile(r"\[(Fact|Theory)\b")
_WORD = re.compile(r'\b[A-Z]\w+|(?<=["=])[a-z][\w-]*(?=["\]])')
_ROUTE = re.compile(r"^## ([A-Z]+ /\S*)", re.MULTILINE)
_TEST_ID = re.compile(r'(?:testid|test-id|testId)(?:="|: \')([a-z][\w-]*)')


def is_story(test_class: str) -> bool:
    return test_class.startswith("Web.Tests.Browser.")


@dataclass(frozen=True)
class Source:
    path: str
    text: str

    @cached_property
    def types(self) -> dict[str, str]:
        """Each type that it declares, with its base or an empty string."""
        return dict(_TYPE.findall(self.text))

    @cached_property
    def words(self) -> set[str]:
        """The names of types in it, and whatever could be a test id."""
        return set(_WORD.findall(self.text))

    @cached_property
    def namespace(self) -> str:
        found = _NAMESPACE.search(self.text)
        return found[1] if found else ""


class Sources:
    def __init__(self, root: Path, paths: Iterable[str]) -> None:
        self._root = root
        self._paths = sorted(paths)
        self._read: dict[str, Source] = {}

    def file(self, path: str) -> Source:
        """A deleted file is empty."""
        if path not in self._read:
            file = self._root / path
            data = file.read_bytes() if file.is_file() else b""
            self._read[path] = Source(path, data.decode(errors="replace"))
        return self._read[path]

    def below(self, *starts: str, ending: str = ".cs") -> list[Source]:
        return [
            self.file(path)
            for path in self._paths
            if path.startswith(starts) and path.endswith(ending)
        ]

    def tests_in(self, files: Iterable[Source]) -> set[str]:
        """The classes that run what these files declare."""
        return {
            name
            for file in files
            for declared in file.types
            for name in self._runs.get(f"{file.namespace}.{declared}", ())
        }

    def tests_below(self, *starts: str) -> set[str]:
        return self.tests_in(self.below(*starts))

    def tests_naming(self, words: Iterable[str]) -> set[str]:
        wanted = set(words)
        return self.tests_in(it for it in self._tests if wanted & it.words)

    def routes_below(self, *starts: str) -> set[str]:
        notes = self.below(*starts, ending="/routes.md")
        return {route for it in notes for route in _ROUTE.findall(it.text)}

    def stories_of(self, folder: str) -> set[str]:
        """The browser tests that use an element of a page below it."""
        pages = self.below(folder + "/", ending=".vue")
        ids = (name for it in pages for name in _TEST_ID.findall(it.text))
        return {it for it in self.tests_naming(ids) if is_story(it)}

    @cached_property
    def _tests(self) -> list[Source]:
        return self.below(*TEST_PROJECTS)

    @cached_property
    def _runs(self) -> dict[str, set[str]]:
        """A suite is run by its heirs, and any other test class by itself."""
        runs: dict[str, set[str]] = {}
        for file in self._tests:
            if _HAS_TESTS.search(file.text):
                for name in file.types:
                    if re.search(r"(Tests|Suite)$", name):
                        full = f"{file.namespace}.{name}"
                        is_suite = name.endswith("Suite")
                        runs[full] = set() if is_suite else {full}
        for file in self._tests:
            for name, base in file.types.items():
                suite = f"{file.namespace}.{base}"
                if suite in runs:
                    heir = f"{file.namespace}.{name}"
                    runs[suite].add(heir)
                    runs.setdefault(heir, {heir})
        return runs
