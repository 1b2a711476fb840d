using Grains.Gatherings;
using Grains.Tests.Support;
using Modules.Dues;
using Modules.Supervision;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Organisation;

/// <summary>Identifiers, counters and sums at the size of the whole Party.</summary>
public sealed class NationTests
{
    private const int Provinces = 40;

    [Fact]
    public void The_root_counts_87_793_000_members_in_4_360_000_organisations_and_follows_each_single_one()
    {
        CountedNode[] provinces =
        [
            .. Enumerable
                .Range(0, Provinces)
                .Select(static nth => new CountedNode(
                    $"b-{nth}",
                    "b-root",
                    null,
                    NodeKind.Committee,
                    $"{nth:00}",
                    false
                )),
        ];
        var tree = new CountsTree(
            new CountsBasis(
                0,
                [new CountedNode("b-root", null, null, NodeKind.Committee, "中央", false), .. provinces],
                [
                    .. provinces.Select(static it => new CountedPeople(
                        it.Id,
                        Category.Full,
                        Relation.Registered,
                        Nation.Members / Provinces
                    )),
                ]
            )
        );
        // The branches are not made one by one: a province starts with them counted, and brings them along when it is attached again.
        tree.Set([.. provinces.Select(static it => it with { Parent = null })]);
        var branches = Cells.KindsOf(Line.Territorial) + (int)NodeKind.Branch;
        Array.ForEach(provinces, it =>
            tree.Find(it.Id)!.Figures[branches] = (Nation.Organisations / Provinces) - (it.Id == "b-0" ? 2 : 1)
        );
        tree.Set(provinces);
        tree.Add(new Place("b-0", Category.Full, Relation.Registered), -5_000_000 / Provinces);
        tree.Add(new Place("b-1", Category.Probationary, Relation.Pocket), 5_000_000 / Provinces);

        Assert.Equal(
            (Nation.Members, Nation.Organisations, 125_000),
            (Root().Members, Root().Organisations, Root().Unregistered)
        );
        Assert.Equal([999, 1, 1, 0, 0], Root().Ratios().Select(static it => it.Tenths));
        tree.Add(new Place("b-7", Category.Full, Relation.Registered), 1);
        Assert.Equal((Nation.Members + 1, Nation.Members + 1), (Root().Members, CountsReading.People(tree)));

        Composition Root()
        {
            var counts = CountsReading.Get(
                tree,
                tree.Find("b-root")!,
                Line.Territorial,
                new CountsPosition(0, Scene.Noon, 0, 0)
            );
            return Composition.From(counts.Cells, counts.Kinds);
        }
    }

    [Fact]
    public void Ratios_targets_and_majorities_of_the_whole_Party_are_exact()
    {
        // Everybody is expected once a week, which is more than 32 bits hold.
        var weeks = Enumerable
            .Repeat(new NodeShare("b-1", "/b-1/", Nation.Members / 1_000 * 943, Nation.Members), 52)
            .ToArray();
        Assert.Equal(new Counted("attendance", 4_305_017_548, 4_565_236_000), Counted.Sum("attendance", weeks));
        Assert.Equal(943, new CriterionScore("出勤", 100, [Counted.Sum("attendance", weeks)], null).Tenths);
        Assert.Equal(
            943,
            Catalogue.Sum(Definitions.Registered, weeks.Select(static it => (it.Numerator, it.Denominator))).Tenths
        );
        Assert.Equal(1, CoverageMeasures.Remaining(goal: 1_000, Nation.Members - 1, Nation.Members));
        Assert.Equal(43_896_501, VoteThresholds.Majority(Nation.Members));
    }

    [Fact]
    public void A_budget_of_one_SMS_for_every_member_warns_at_four_fifths_and_not_before()
    {
        int[] used = [1, 20_000_000, 70_234_399, 70_234_400, Nation.Members];
        Assert.Equal(
            [false, false, false, true, true],
            used.Select(static it => Sms.IsNearlySpent(it, Nation.Members))
        );
    }

    [Fact]
    public void A_year_in_which_everybody_pays_the_most_is_shared_and_written_to_the_fen()
    {
        const long year = (Nation.Members * 12L * 1_000_00) + 1;
        Assert.Equal("1053516000000.01", Money.Text(year));
        Assert.Equal("壹万零伍佰叁拾伍亿壹仟陆佰万元零壹分", Money.Capitals(year));
        Assert.Equal(year - 12_000_00, Money.Share(year, Nation.Members - 1, Nation.Members));
    }

    [Fact]
    public void A_month_of_one_region_numbers_999_999_members_and_then_refuses_instead_of_beginning_again()
    {
        var july = new DateOnly(2026, 7, 1);
        var numbers = new RosterNumbers(
            new HashSet<string> { RegistrationNumber.Mint(999_999, 2026, 7, RegistrationNumber.LastSerial - 1) },
            999_999
        );
        Assert.Null(RegistrationNumber.Parse(numbers.Mint(july), out var last));
        Assert.StartsWith("999999202607999999", last, StringComparison.Ordinal);
        Assert.Null(numbers.Mint(july));
        Assert.StartsWith("999999202608000001", numbers.Mint(july.AddMonths(1)), StringComparison.Ordinal);
    }

    [Fact]
    public void Ids_of_the_whole_Party_do_not_collide_and_its_deepest_path_lies_in_every_subtree_above_it()
    {
        // Every bit that is seen both set and clear counts as random. The birthday bound gives the chance of any two equal ids.
        var ids = Enumerable
            .Range(0, 200)
            .Select(static _ => System.Buffers.Text.Base64Url.DecodeFromChars(Ids.New("")))
            .ToArray();
        var bits = Enumerable
            .Range(0, ids[0].Length * 8)
            .Count(bit => ids.Select(id => (id[bit / 8] >> (bit % 8)) & 1).Distinct().Count() == 2);
        Assert.InRange(Math.Pow(Nation.Members + Nation.Organisations, 2) / Math.Pow(2, bits + 1), 0, 1e-20);

        // Four organisations below each are enough to hold them all.
        Assert.InRange(Nation.Organisations, 0, Math.Pow(4, TreeRules.MaxDepth) / 3);
        List<string> paths = ["/"];
        while (TreeRules.Depth(paths[^1]) < TreeRules.MaxDepth)
        {
            paths.Add($"{paths[^1]}{Ids.New("b-")}/");
        }

        Assert.All(paths, above => Assert.InRange(paths[^1], above, Paths.End(above), StringComparer.Ordinal));
    }
}
