import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from plan import PARTS, Plan
from sources import TEST_PROJECTS, Sources
from touched import ALSO, SCREENS, touched_by

ROOT = Path(__file__).resolve().parent.parent
SKIPPED = {"bin", "obj", "node_modules", "wwwroot"}


def files_below(folder):
    for it in folder.iterdir():
        if it.is_file():
            yield it.relative_to(ROOT).as_posix()
        elif it.name not in SKIPPED:
            yield from files_below(it)


class TouchedTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        tops = ("Platform", "Grains", "Modules", "Web", *TEST_PROJECTS)
        cls.sources = Sources(
            ROOT, [path for top in tops for path in files_below(ROOT / top)]
        )

    def touched(self, path):
        self.assertTrue((ROOT / path).exists(), path)
        return touched_by(path, self.sources)

    def names(self, path):
        return {it.rpartition(".")[2] for it in self.touched(path).classes}

    def test_a_suite_touches_its_classes_for_both_databases(self):
        self.assertEqual(
            {"SqliteQueryTests", "PostgresQueryTests"},
            self.names("Grains.Tests/Core/Storage/QuerySuite.cs"),
        )

    def test_a_feature_touches_its_tests_and_routes_and_no_others(self):
        path = "Modules/Registry/Transfers/TransferRoutes.cs"
        routes = self.touched(path).routes
        self.assertIn("TransferTests", self.names(path))
        self.assertIn("POST /api/transfers/{id}/submit", routes)
        self.assertNotIn("GET /api/me", routes)
        self.assertNotIn("EveryScreenTests", self.names(path))

    def test_a_feature_without_a_folder_of_tests_touches_its_area(self):
        self.assertLessEqual(
            self.sources.tests_below("Grains.Tests/Dues/", "Web.Tests/Dues/"),
            touched_by("Modules/Dues/Unheard/Of.cs", self.sources).classes,
        )

    def test_a_page_touches_the_screens_and_its_stories(self):
        names = self.names("Web/ClientApp/src/member/registry/transfer/api.ts")
        self.assertLessEqual({"EveryScreenTests", "TransferTests"}, names)
        self.assertNotIn("CashierStoryTests", names)

    def test_voice_touches_the_sound(self):
        path = "Web/ClientApp/src/member/gatherings/voice/Call.vue"
        self.assertIn("EverySpeakerTests", self.names(path))

    def test_the_repeat_filter_touches_every_repeat(self):
        path = "Platform/Http/Api/Repeats.cs"
        self.assertIn("RepeatTests", self.names(path))

    def test_shared_helpers_and_docs_touch_nothing(self):
        for path in ("Web.Tests/Browser/Visitor.cs", "docs/api/rooms.md"):
            self.assertEqual(set(), self.names(path))

    def test_every_rule_names_tests_that_exist(self):
        for start in {SCREENS}.union(*ALSO.values()):
            self.assertTrue(self.sources.tests_below(start), start)

    def test_every_file_with_tests_is_understood(self):
        self.assertEqual(
            [],
            [
                it.path
                for it in self.sources.below(*TEST_PROJECTS)
                if ("[Fact" in it.text or "[Theory" in it.text)
                and not self.sources.tests_in([it])
            ],
        )


class HistoryTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.git("init")
        self.add_class("OldTests")
        self.write(
            ".ci/costs.tsv",
            "gate\teverything\t1200\nsweeps\tWeb.Tests.Dues.OldTests\t900\n",
        )
        self.record(dict.fromkeys(PARTS, self.commit()))

    def git(self, *words):
        who = ["-c", "user.name=test", "-c", "user.email=test@example.com"]
        return subprocess.check_output(
            ["git", *who, *words],
            cwd=self.root,
            text=True,
            stderr=subprocess.PIPE,
        ).strip()

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def add_class(self, name, body=""):
        self.write(
            f"Web.Tests/Dues/{name}.cs",
            "namespace Web.Tests.Dues;\n"
            f"public class {name} {{ [Fact] {body} }}",
        )

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--no-gpg-sign", "--message", "test")
        return self.git("rev-parse", "HEAD")

    def record(self, commits):
        lines = (f"{part} {commit}\n" for part, commit in commits.items())
        self.write(".ci/passed.txt", "".join(lines))

    def test_after_a_long_run_only_the_fixed_part_is_left(self):
        plan = Plan(self.root)
        self.assertEqual([], plan.lines())
        self.assertIn("In all about 20 min", plan.describe()[-1])

    def test_a_file_counts_before_it_is_added(self):
        self.add_class("NewTests")
        lines = Plan(self.root).lines()
        self.assertIn("postgres\tWeb.Tests.Dues.NewTests", lines)

    def test_each_part_goes_by_its_own_commit(self):
        first = self.git("rev-parse", "HEAD")
        self.add_class("OldTests", "changed")
        self.record(dict.fromkeys(PARTS, self.commit()) | {"sweeps": first})
        plan = Plan(self.root)
        self.assertEqual(["sweeps\tWeb.Tests.Dues.OldTests"], plan.lines())
        self.assertIn("In all about 35 min", plan.describe()[-2])
        self.assertIn("over 30 minutes", plan.describe()[-1])

    def test_without_history_the_fixed_part_runs_and_the_plan_says_so(self):
        self.add_class("NewTests")
        shutil.rmtree(self.root / ".git")
        plan = Plan(self.root)
        self.assertEqual([], plan.lines())
        self.assertIn("no git history", plan.describe()[-2])
