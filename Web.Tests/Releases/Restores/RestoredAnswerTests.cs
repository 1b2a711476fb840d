using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Bench.Releases;
using Demo.Seed;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Modules.Supervision;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Web.Tests.Browser;
using Web.Tests.Support;
using Xunit.Abstractions;

namespace Web.Tests.Releases;

/// <summary>
/// A hub on SQLite is restored into PostgreSQL and into SQLite. With their clocks stopped at the same moment,
/// all are asked the same questions in the same order, and have to give the same answers and files.
/// </summary>
[Trait("Category", "Slow")]
public sealed partial class RestoredAnswerTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const string TheDemo = "demo";

    private readonly List<HubServer> _hubs = [];
    private DateTimeOffset _now;

    public static TheoryData<string> DataSets() => new(Release.All.Select(static it => it.Name).Append(TheDemo));

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => Task.WhenAll(_hubs.Select(static it => it.DisposeAsync()));

    [Theory]
    [MemberData(nameof(DataSets))]
    public async Task A_restored_hub_gives_every_answer_and_export_as_before(string dataSet)
    {
        using var folder = new TemporaryFolder();
        var (source, numbers) = await OpenAsync(dataSet, folder["data"]);
        var database = source.Services.GetRequiredService<HubDatabase>();
        var branch = await EnterPastMeetingsAsync(source, numbers[0], numbers[1]);
        await FixAnswersAsync(source);
        var questions = await StoredQuestions.OfAsync(source, branch);

        var order = new BackupOrder(folder["hub.zip"], BackupKey.New());
        await Backup.WriteAsync(database, order, source.Clock, default);
        List<HubServer> copies =
        [
            await RestoreAsync(order, await (await PostgresServer.SharedAsync()).CreateDatabaseAsync()),
            await RestoreAsync(order, postgres: null),
        ];

        var answers = await Task.WhenAll(copies.Prepend(source).Select(hub => AskAsync(hub, numbers, questions)));

        var answered = answers[0]
            .Where(static it => it.Reply.Status == HttpStatusCode.OK)
            .Select(static it => it.Route)
            .ToHashSet();
        output.WriteLine(
            $"{answers[0].Count} answers, {answered.Count} routes. Refused or without data: {string.Join(' ', questions.Keys.Except(answered))}"
        );
        string[] differences =
        [
            .. copies.SelectMany(
                (copy, nth) => Differences(answers[0], answers[nth + 1]).Select(it => $"{copy.DatabaseKind}: {it}")
            ),
        ];
        Assert.True(differences.Length == 0, string.Join('\n', differences));
        Assert.True(answered.Count > questions.Count / 2, $"Only {answered.Count} routes answered.");
        Assert.All(answers, static all =>
            Assert.Contains(all, static it =>
                it.Route == "/api/gatherings/{id}/minutes.docx"
                && AnswerContent
                    .Of(it.Reply)
                    .Values.Any(static text => text.Contains("补录（", StringComparison.Ordinal))
            )
        );
    }

    private static IEnumerable<string> Differences(List<Answered> before, List<Answered> after)
    {
        var intended = StoredAddresses.Patterns("Web.Tests/Releases/Restores/differences.txt");
        return from pair in before.Zip(after)
            where
                pair.First.Reply.Status != pair.Second.Reply.Status
                || !pair.First.Reply.Bytes.SequenceEqual(pair.Second.Reply.Bytes)
            let was = AnswerContent.Of(pair.First.Reply)
            let now = AnswerContent.Of(pair.Second.Reply)
            from place in was.Keys.Union(now.Keys)
            where was.GetValueOrDefault(place) != now.GetValueOrDefault(place)
            group $"was '{was.GetValueOrDefault(place)}' and is '{now.GetValueOrDefault(place)}'" by $"{pair.First.Route} {Position().Replace(place, "[]")}" into alike
            where !intended.IsMatch(alike.Key)
            select $"{alike.Key} {alike.First()}";
    }

    /// <summary>Returns the hub, and the numbers of a branch's secretary, the secretary above, and other callers.</summary>
    private async Task<(HubServer, string[])> OpenAsync(string dataSet, string data)
    {
        string? postgres = null;
        if (dataSet == TheDemo)
        {
            postgres = await DemoData.CopyAsync(data);
            _now = TestDate.Now;
        }
        else
        {
            _now = (await new Release(dataSet).UnpackAsync(data, postgres: null)).At;
        }

        var hub = await StartAsync(folder =>
        {
            Directory.Move(data, folder);
            return Task.FromResult(postgres);
        });
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute($"update credential set hash = {QuickHash.Of(Person.Password)}");
        if (dataSet != TheDemo)
        {
            // Among namesakes, a list that is sorted by name alone comes in each database's own order.
            await database.Execute($"update member set name = '张伟'");
            return (hub, Array.ConvertAll([Story.Secretary, Story.Head, Story.Member], Story.NumberOf));
        }

        var printed = (await File.ReadAllLinesAsync(Path.Combine(hub.Storage.Data, "demo-sign-ins.txt")))
            .Select(static it => it.Split('\t'))
            .ToLookup(static it => it[0], static it => it[1]);
        string[] roles =
        [
            DemoTenant.BranchSecretary,
            DemoTenant.HeadquartersSecretary,
            "finance officer of the headquarters 财务",
            DemoTenant.RegisteredMember,
        ];
        return (hub, Array.ConvertAll(roles, role => printed[role].First()));
    }

    /// <summary>Adds and signs a 补录 and a 事后录入, which no data set has. Returns their branch.</summary>
    private async Task<string> EnterPastMeetingsAsync(HubServer hub, string number, string numberAbove)
    {
        using var secretary = await SignInAsync(hub, number);
        var (member, branch) = await hub
            .Services.GetRequiredService<HubDatabase>()
            .First<(string, string)>(
                $"select m.id, o.node from member m join office o on o.member = m.id where m.number = {number} and o.role = 'Secretary' and o.node like 'b-%'"
            );
        foreach (var daysAgo in new[] { 9.3, 2.3 })
        {
            var entry = new
            {
                requestId = Moves.Request(),
                type = "lesson",
                topic = "党史学习",
                heldAt = _now.AddDays(-daysAgo).ToUnixTimeMilliseconds(),
                minutes = 30,
                present = new[] { member },
            };
            var entered = (
                await secretary.PostAsync($"/api/nodes/{branch}/backfills", JsonSerializer.Serialize(entry))
            ).Expect(HttpStatusCode.OK);
            if (!entered.Json.TryGetProperty("meeting", out var meeting))
            {
                using var above = await SignInAsync(hub, numberAbove);
                var batch = $"/api/backfills/{entered.Json.GetProperty("batch")}";
                (
                    await above.PostAsync($"{batch}/decide", $$"""{"requestId":"{{Moves.Request()}}","agree":true}""")
                ).Expect(HttpStatusCode.NoContent);
                meeting = (await secretary.GetAsync(batch)).Json.GetProperty("meetings")[0].GetProperty("id");
            }

            (await secretary.PostConfirmedAsync($"/api/gatherings/{meeting}/minutes", """{"version":1}""")).Expect(
                HttpStatusCode.OK
            );
        }

        return branch;
    }

    private static async Task FixAnswersAsync(HubServer hub)
    {
        await hub.Services.GetRequiredService<DutyUpdater>().Settle();

        // These keys are made at their first use, and each hub would otherwise make its own.
        using var admin = await hub.OperatorAsync();
        (await admin.GetAsync("/api/admin/channels/push")).Expect(HttpStatusCode.OK);
        (await admin.GetAsync("/api/admin/partners")).Expect(HttpStatusCode.OK);

        // A restore signs everybody out.
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute($"delete from session");

        // No backup holds the key of the backups, or how the jobs were doing on the machine that it came from.
        File.Delete(hub.Services.GetRequiredService<BackupKeys>().Path);
        await database.Execute($"delete from job_state");
    }

    private async Task<HubServer> RestoreAsync(BackupOrder order, string? postgres)
    {
        var copy = await StartAsync(async data =>
        {
            using var backup = OpenBackup.At(order.Path, new Spool(Path.GetDirectoryName(order.Path)!));
            await Restore.RunAsync(
                backup,
                new StorageOptions { Data = data, Postgres = postgres },
                order.Key,
                bucketDays: 0,
                _hubs[0].Clock,
                default
            );
            return postgres;
        });
        await copy.Services.GetRequiredService<RestoreHold>().Confirm("hub", _now);
        return copy;
    }

    private async Task<HubServer> StartAsync(Func<string, Task<string?>> fill)
    {
        var hub = new HubServer { Restore = fill };
        _ = hub.Clock.Hold();
        hub.Clock.Advance(_now - hub.Clock.GetUtcNow());
        await hub.InitializeAsync();
        _hubs.Add(hub);
        return hub;
    }

    private static async Task<HubCaller> SignInAsync(HubServer hub, string number)
    {
        var caller = hub.Anonymous();
        await caller.SignInAsync(number, Person.Password);
        return caller;
    }

    private static async Task<List<Answered>> AskAsync(
        HubServer hub,
        string[] numbers,
        Dictionary<string, string[]> questions
    )
    {
        var answers = new List<Answered>();
        var isAdmin = questions.Keys.ToLookup(static it => it.StartsWith("/api/admin/", StringComparison.Ordinal));
        foreach (var number in numbers)
        {
            using var member = await SignInAsync(hub, number);

            // The first caller asks about every id. The others, who differ in their rights, ask about one.
            await Ask(member, isAdmin[false], number == numbers[0] ? int.MaxValue : 1);
        }

        using var admin = await hub.OperatorAsync();
        await Ask(admin, isAdmin[true], ids: 1);
        return answers;

        async Task Ask(HubCaller caller, IEnumerable<string> routes, int ids)
        {
            foreach (var route in routes)
            {
                foreach (var address in questions[route].TakeLast(ids))
                {
                    answers.Add(new Answered(route, await caller.GetAsync(address)));
                }
            }
        }
    }

    [GeneratedRegex(@"\[\d+\]")]
    private static partial Regex Position();

    private sealed record Answered(string Route, Reply Reply);
}
