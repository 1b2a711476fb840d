using System.CommandLine;
using System.Diagnostics;
using Storage;

namespace Bench.Cases;

/// <summary>
/// How long the clocks took after the outage, how many cases went up exactly once, and the desk to which all of them
/// came.
/// </summary>
internal sealed record CaseFigures(
    int Members,
    int Cases,
    double CatchUpSeconds,
    long EscalatedOnce,
    int DeskP95Ms,
    int WaitsP95Ms,
    long PeakMb
);

/// <summary>
/// <c>cases</c>: starts a hub in which every open case became late while it was off. All of them go up to one
/// secretary.
/// </summary>
internal static class CasesCommand
{
    private const string Top = "b-top";
    private const int InBranch = 100;
    private const int Reads = 100;

    public static Command Create()
    {
        var (members, cases) = (
            Shared.Number("--members", 260_000, "Party members"),
            Shared.Number("--cases", 100_000, "open cases")
        );
        var (database, json) = (
            Shared.Database("connection string of an empty PostgreSQL database; default SQLite"),
            Shared.Json()
        );
        var command = new Command("cases", "measure the clocks of cases after an outage, and the desk")
        {
            members,
            cases,
            database,
            json,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    stop =>
                        RunAsync(
                            parsed.GetValue(members),
                            parsed.GetValue(cases),
                            parsed.GetValue(database),
                            parsed.GetValue(json),
                            stop
                        ),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(
        int members,
        int cases,
        string? server,
        string? json,
        CancellationToken cancellation
    )
    {
        var folder = Directory.CreateTempSubdirectory("hub-cases-").FullName;
        try
        {
            var storage = new StorageOptions { Data = folder, Postgres = server };
            var token = (await Provision.FillAsync(storage, members, Math.Max(1, members / InBranch)))[^1];
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            await FillAsync(database, $"m-bench{members - 1}", cases, cancellation);
            await using var hub = await ServerProcess.StartAsync(
                Repository.Hub,
                ["run", "--port", "0", "--data", folder, .. server is null ? [] : new[] { "--database", server }]
            );
            var clock = Stopwatch.StartNew();
            while (
                await database.First<string>(
                    $"select id from case_file where wakes_at is not null limit 1",
                    cancellation
                )
                    is not null
            )
            {
                await Task.Delay(TimeSpan.FromMilliseconds(250), cancellation);
            }

            var seconds = Math.Round(clock.Elapsed.TotalSeconds, 1);
            var once = await database.First<long>(
                $"select count(*) from (select file from case_entry where step = 'Late' group by file having count(*) = 1) late",
                cancellation
            );
            var figures = new CaseFigures(
                members,
                cases,
                seconds,
                once,
                await P95Async($"{hub.Url}/api/cases", token, cancellation),
                await P95Async($"{hub.Url}/api/desk", token, cancellation),
                hub.PeakResident() / 1024
            );
            Report.Show(
                $"cases on {database.Product}",
                [("after an outage", figures)],
                "one officer, one request after the other"
            );
            await Report.WriteAsync(new { database = database.Product, figures }, json, cancellation);
            return once == cases && figures is { CatchUpSeconds: <= 60, DeskP95Ms: <= 200 } ? 0 : 1;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<int> P95Async(string url, string token, CancellationToken cancellation)
    {
        using var http = new HttpClient { DefaultRequestHeaders = { { "Cookie", $"hub-session={token}" } } };
        var times = new List<int>();
        while (times.Count < Reads)
        {
            var clock = Stopwatch.StartNew();
            await http.GetByteArrayAsync(new Uri(url), cancellation);
            times.Add((int)clock.ElapsedMilliseconds);
        }

        return times.Order().ElementAt((Reads * 95 / 100) - 1);
    }

    /// <summary>
    /// Puts a committee above the branches, and at each branch cases of its members that were due on one of the last
    /// three days.
    /// </summary>
    private static async Task FillAsync(
        HubDatabase database,
        string secretary,
        int cases,
        CancellationToken cancellation
    )
    {
        var (now, day) = (TestDate.Now, (long)TimeSpan.FromDays(1).TotalMilliseconds);
        Sql due = $"{now.AddHours(-1)} - {day} * (cast(substr(number, 15, 4) as bigint) % 3)";
        await database.Execute(
            $"insert into node (id, kind, name, path, created_at) values ({Top}, 'Committee', '压测党委', '/' || {Top} || '/', 0)",
            cancellation
        );
        await database.Execute(
            $"update node set parent = {Top}, path = '/' || {Top} || path where id <> {Top}",
            cancellation
        );
        await database.Execute(
            $"insert into office (member, node, role, since) values ({secretary}, {Top}, 'Secretary', 0)",
            cancellation
        );
        await database.Execute(
            $"""
            insert into case_file (id, kind, subject, filer, naming, node, state, filed_at, limit_count, limit_unit,
                due_at, paused_days, reopened, raised, version, deadline, wakes_at)
            select 'cs-000' || number, 'Appeal', '对鉴定不服', id, '对鉴定不服', node, 'Accepted', 0, 60, 'CalendarDays', {due},
                0, 0, 0, 1, {due}, {due}
            from member where id not in (select member from office) order by number limit {cases}
            """,
            cancellation
        );
        await database.Execute(
            $"insert into case_party (file, side, role, name, member, is_unnamed) select id, 'filer', 'Owner', '成员', filer, 0 from case_file",
            cancellation
        );
        await database.Execute(
            $"""
            insert into case_entry (file, seq, at, step, word, side, author, author_name, readers, text) select id, 1,
                0, 'File', '', 'filer', filer, '成员', 'all', subject from case_file
            """,
            cancellation
        );
    }
}
