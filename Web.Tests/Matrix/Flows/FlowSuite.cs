using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Plays every <see cref="Flow"/> in a hub. <c>flows.txt</c> has a scene for each, and explains its lines.</summary>
[Trait("Tier", "gate")]
public abstract class FlowSuite(FlowHub hub)
{
    internal static readonly Dictionary<string, string[]> Scenes = SceneFile.Read("Flows/flows.txt");

    [Fact]
    public async Task The_box_says_beforehand_whether_a_report_has_a_reader_and_the_report_is_then_in_their_worklist()
    {
        var (play, member) = (new FlowPlay(hub), await hub.ActorAsync(hub.People["member"]));
        play.Values["branch"] = member.Branch.Id;
        var before = await SealedAsync();

        var foreseen = await play.TryAsync(
            """anonymous POST /api/box/readers {"unit":"$branch","names":[],"text":""}"""
        );
        var sent = await play.TryAsync(
            """anonymous POST /api/box/send {"receipt":"$receipt","unit":"$branch","unitName":"党支部","names":[],"text":"报销的单据有问题","reporter":"","contact":""}"""
        );

        // Reports reach their desk at the full hour.
        hub.Server.Clock.Advance(TimeSpan.FromHours(1));

        Assert.Contains(foreseen.Rule, new[] { null, "disclosure.no-reader" });
        Assert.Equal(foreseen.Rule, sent.Rule);
        Assert.Equal(sent.Rule is null, await SealedAsync() > before);

        async Task<int> SealedAsync()
        {
            var count = 0;
            foreach (var reader in await hub.Database.Query<string>($"select member from disclosure_reader"))
            {
                var desk = await hub
                    .Server.Services.GetRequiredService<WorklistService>()
                    .Read(await hub.ActorAsync(reader));
                count += desk.Matters.Where(static it => it.Kind == WorkItemKind.Sealed).Sum(static it => it.Own);
            }

            return count;
        }
    }

    protected static IEnumerable<object[]> Cases(string hub) =>
        from scene in Scenes
        where scene.Value[0].StartsWith("asked by ", StringComparison.Ordinal) && !scene.Value.Contains($"not in {hub}")
        from asker in scene.Value[0]["asked by ".Length..].Split(' ')
        where hub != "one-branch" || asker != "top" || !scene.Value[0].Contains("officer", StringComparison.Ordinal)
        select new object[] { scene.Key, asker };

    protected async Task PlayAsync(string name, string who)
    {
        var (flow, lines, play) = (Enum.Parse<Flow>(name), Scenes[name][1..], new FlowPlay(hub));
        var asker = await hub.ActorAsync(hub.People[who]);
        (play.Values["asker"], play.Values["branch"], play.Values["node"]) = (
            asker.Member,
            asker.Branch.Id,
            asker.Branch.Id
        );
        play.Values["root"] = NodePaths.Upwards(asker.Path)[^1];
        await play.PlayAsync(Steps("given"));

        // Whoever hid a text cannot review that, just as if they had asked.
        var barred = await hub.ActorAsync(play.Values.GetValueOrDefault("except", asker.Member));
        var waits = await WaitsForAsync(flow, barred, play.Values["node"]);
        var before = await LinesAsync(flow, asker, play.Values["node"]);
        if (waits.WayOn is not (null or Recourse.Outside))
        {
            Assert.NotEqual(Reach.Done, (await play.TryAsync(Steps("ask").First())).Reach);
            await play.PlayAsync(Steps("then"));
            return;
        }

        await play.PlayAsync(Steps("ask"));
        var requested = await LinesAsync(flow, asker, play.Values["node"]);
        var decider = requested.Keys.FirstOrDefault(it =>
            (flow.Rule().Line is null || requested[it] > before[it]) && IsNamed(it)
        );
        Assert.True(decider is not null, $"It is said to wait for {waits}, but none of them has it in 待办.");
        play.Values["decider"] = decider.Member;
        var (notices, isRecorded) = (await NoticesAsync(asker), false);
        foreach (var line in Steps("answer").Select(play.Expand))
        {
            var verdict = await play.TryAsync(line);
            if (verdict.Text.Contains("\"outside\":true", StringComparison.Ordinal))
            {
                Assert.Equal(Recourse.Outside, waits.WayOn);
                await RecordOutsideAsync(play, flow, line);
                isRecorded = true;
                continue;
            }

            Assert.True(verdict.Reach == Reach.Done, $"{line}: {verdict.Status} {verdict.Text}");
        }

        Assert.True(
            decider.Member != barred.Member
                || isRecorded
                || lines.Contains("the answer names the decision of the level above"),
            "Somebody has decided their own request."
        );
        Assert.Equal(before.Values, (await LinesAsync(flow, asker, play.Values["node"])).Values);
        if (decider.Member != asker.Member && !lines.Contains("the asker is unknown"))
        {
            Assert.True((await NoticesAsync(asker)).Except(notices).Any(), "Whoever asked is not told.");
        }

        await play.PlayAsync(Steps("then"));

        IEnumerable<string> Steps(string part) =>
            lines
                .Where(it => it.StartsWith($"{part} ", StringComparison.Ordinal))
                .Select(it => it[(part.Length + 1)..]);

        bool IsNamed(Actor officer) =>
            waits.WayOn is null
                ? officer.Member != barred.Member
                    && officer.Offices.Any(it => it.Node == waits.Node && waits.Posts.Contains(it.Role))
                : Rights.KeepsRoot(officer);
    }

    private async Task RecordOutsideAsync(FlowPlay play, Flow flow, string line)
    {
        var reference = $"党复 {Moves.NewId("")}";
        play.OutsideDecision = play.Expand($"$day1 {Uri.EscapeDataString(reference)}");
        Assert.Equal("flow.outside-decision", (await play.TryAsync(line)).Rule);

        play.OutsideDecision = play.Expand($"$today {Uri.EscapeDataString(reference)}");
        await play.PlayAsync(line);
        play.OutsideDecision = null;

        var listed = await (await hub.CallerAsync(hub.People["top"])).GetAsync("/api/outside-decisions");
        var record = Assert.Single(listed.Json.GetProperty("decisions").EnumerateArray(), it =>
            it.Text("reference") == reference
        );
        Assert.Equal($"{flow}", record.Text("flow"), ignoreCase: true);
    }

    private async Task<WaitsFor> WaitsForAsync(Flow flow, Actor asker, string node)
    {
        var caller = await hub.CallerAsync(asker.Member);
        var reply = await caller.GetAsync(
            $"/api/flows/{JsonNamingPolicy.CamelCase.ConvertName($"{flow}")}?node={node}"
        );
        return reply.Expect(HttpStatusCode.OK).Json.Deserialize<WaitsFor>(Platform.Http.ApiJson.Options)!;
    }

    /// <summary>How many matters of the flow's kind are each officer's own to do.</summary>
    private async Task<OrderedDictionary<Actor, int>> LinesAsync(Flow flow, Actor asker, string node)
    {
        var path = await hub.Database.First<string>($"select path from node where id = {node}");
        string[] nodes = [.. NodePaths.Upwards(asker.Path), .. NodePaths.Upwards(path!)];
        var posts = Array.ConvertAll(flow.Rule().Posts, static it => $"{it}");
        var lines = new OrderedDictionary<Actor, int>(
            EqualityComparer<Actor>.Create(static (a, b) => a!.Member == b!.Member, static it => it.Member.Length)
        );
        foreach (
            var member in await hub.Database.Query<string>(
                $"select distinct member from office where node in {nodes} and role in {posts} and ended_at is null order by member"
            )
        )
        {
            var officer = await hub.ActorAsync(member);
            var desk = flow.Rule().Line is null
                ? []
                : (await hub.Server.Services.GetRequiredService<WorklistService>().Read(officer)).Matters;
            lines[officer] = desk.Where(it =>
                    it.Kind == flow.Rule().Line || (flow == Flow.Identity && it.Kind == WorkItemKind.Dues)
                )
                .Sum(static it => it.Own);
        }

        return lines;
    }

    /// <summary>Her notices, and the lines that ring her phone.</summary>
    private async Task<string[]> NoticesAsync(Actor asker) =>
        [
            .. (await (await hub.CallerAsync(asker.Member)).GetAsync("/api/me/notices"))
                .Json.GetProperty("notices")
                .EnumerateArray()
                .Select(static it => it.GetRawText()),
            .. await hub.Database.Query<string>($"select event from inbox where member = {asker.Member}"),
        ];
}
