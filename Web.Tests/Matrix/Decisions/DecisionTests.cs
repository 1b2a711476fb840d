using System.Text.Json.Nodes;
using Modules;
using Platform.Core;
using Platform.Organisation;

namespace Web.Tests.Matrix;

/// <summary>What holds for every kind of decision. <c>scenes.txt</c> has a scene for each, and explains its lines.</summary>
public sealed class DecisionTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    private const string Audited = "select cast(count(*) as text) from audit where actor like 'm-%'";

    private static readonly Dictionary<string, string[]> Scenes = SceneFile.Read("Decisions/scenes.txt");
    private static readonly Dictionary<string, string[]> Approvals = SceneFile.Read("Decisions/approvals.txt");

    private static readonly string[] People =
    [
        "member",
        "activist",
        "off-roster",
        "officer",
        "officer-above",
        "officer-elsewhere",
        "operations",
        "publicist",
    ];

    public static IEnumerable<object[]> Names() => RowsAndNames(Scenes);

    public static IEnumerable<object[]> ApprovalNames() => RowsAndNames(Approvals);

    [Fact]
    public void Every_kind_has_a_scene()
    {
        string[] kinds =
        [
            .. Enum.GetNames<AmendmentKind>().Select(static it => $"amendment {it}"),
            .. Enum.GetNames<RemedyKind>().Select(static it => $"remedy {it}"),
            .. Enum.GetNames<RosterChangeKind>().Select(static it => $"roster_change {it}"),
        ];
        Assert.Empty(kinds.Except(Scenes.Keys.Select(static it => it.Split(',')[0])));
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Names))]
    public async Task A_decision_is_recorded_once_refuses_its_author_and_restores_the_figures(string row, string name)
    {
        var (operation, lines) = (Operation.Of(row), Scenes[name][1..]);
        var scene = await (await hubs.ForAsync(operation)).SetAsync(operation, lines.Contains("script") ? [] : null);
        var figures = await PlayAsync(scene, lines.SkipLast(1));
        var words = name.Split(' ', ',');
        var key = words[0] == "roster_change" ? "id || state" : "id";
        var records = $"select {key} from {words[0]} where kind = '{words[1]}'";
        var (recorded, audited) = (await ReadAsync(scene, records), await ReadAsync(scene, Audited));
        foreach (var (query, before) in figures)
        {
            Assert.NotEqual(before, await ReadAsync(scene, query));
        }

        var decide = await PrepareAsync(scene, lines[^1]);
        var first = await decide();

        Assert.True(first.Reach == Reach.Done, first.Text);
        figures[records] = await ReadAsync(scene, records);
        figures[Audited] = await ReadAsync(scene, Audited);
        Assert.NotEqual(recorded, figures[records]);
        Assert.NotEqual(audited, figures[Audited]);

        Assert.Equal(first.Status, (await decide()).Status);
        foreach (var (query, expected) in figures)
        {
            Assert.Equal(expected, await ReadAsync(scene, query));
        }

        Assert.Empty(await ReadAsync(scene, "select id from amendment where confirmed_by = actor"));
    }

    [Fact]
    public void Every_feature_with_approvals_has_a_scene() =>
        Assert.Empty(
            Features
                .Implementing<IApprovals>(HubModules.Types)
                .Select(static it => it.Name)
                .Except(Approvals.Keys.Select(static it => it.Split(' ')[0]))
        );

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(ApprovalNames))]
    public async Task A_request_is_shown_to_those_who_may_confirm_it_until_one_does(string row, string name)
    {
        var (operation, kind) = (Operation.Of(row), name.Split(' ', ',')[1]);
        var waits = Approvals[name][^1]["waits for ".Length..].Split(", or without a line ");
        var (shown, confirmers) = (waits[0].Split(' '), string.Join(' ', waits).Split(' '));
        foreach (var confirmer in confirmers)
        {
            var scene = await (await hubs.ForAsync(operation)).SetAsync(operation, []);
            await PlayAsync(scene, Approvals[name][1..^1]);
            Assert.Equal(shown, await ShownAsync(scene, kind));
            foreach (var other in People.Except(confirmers))
            {
                Assert.Equal((other, Reach.Door), (other, (await scene.SendAsync(other)).Reach));
            }

            await PlayAsync(scene, [confirmer]);

            Assert.Empty(await ShownAsync(scene, kind));
        }
    }

    /// <summary>Who has a line of this kind in 待办.</summary>
    private static async Task<List<string>> ShownAsync(Steps scene, string kind)
    {
        var shown = new List<string>();
        foreach (var person in People)
        {
            var desk = await scene.Prepare("GET /api/desk").SendAsync(await scene.CallerAsync(person));
            if (JsonNode.Parse(desk.Bytes)!["matters"]!.AsArray().Any(it => $"{it!["kind"]}" == kind))
            {
                shown.Add(person);
            }
        }

        return shown;
    }

    private static IEnumerable<object[]> RowsAndNames(Dictionary<string, string[]> scenes) =>
        scenes.Select(static it => new object[] { it.Value[0], it.Key });

    /// <summary>Answers the figures that were noted, by their query.</summary>
    internal static async Task<Dictionary<string, string>> PlayAsync(Steps scene, IEnumerable<string> lines)
    {
        var figures = new Dictionary<string, string>();
        foreach (var line in lines)
        {
            switch (line.Split(' ', 3))
            {
                case ["script"]:
                    await scene.PlayAsync(Script.LinesOf(scene.Setting.Operation.Row));
                    break;
                case ["select", ..]:
                    figures[line] = await ReadAsync(scene, line);
                    break;
                case ["refused", var rule, var call]:
                    var send = await PrepareAsync(scene, call);
                    Assert.Equal(rule, (await send()).Rule);
                    break;
                case [var column] when column[0] != '{':
                    var answer = await scene.SendAsync(column);
                    Assert.True(answer.Reach == Reach.Done, $"{line}: {answer.Text}");
                    break;
                default:
                    await scene.PlayAsync([line]);
                    break;
            }
        }

        return figures;
    }

    private static async Task<Func<Task<Verdict>>> PrepareAsync(Steps scene, string line)
    {
        var parts = scene.Expand(line).Split(' ', 2);
        var caller = await scene.CallerAsync(parts[0]);
        var sending = parts is [_, var call]
            ? scene.Prepare(call)
            : scene.Prepare(scene.Setting.Operation, scene.Setting.GivenTo(caller));
        return () => sending.SendAsync(caller);
    }

    private static async Task<string> ReadAsync(Steps scene, string query) =>
        string.Join(
            '\n',
            (await scene.Setting.Database.Query<string>(Script.SqlOf(query))).Order(StringComparer.Ordinal)
        );
}
