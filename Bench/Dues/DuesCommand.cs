using System.CommandLine;
using System.Diagnostics;
using Grains;
using Grains.Core;
using Grains.Dues;
using Grains.Organisation;
using Microsoft.Extensions.DependencyInjection;
using Storage;
using static Testing.DuesScene;

namespace Bench.Dues;

internal sealed record DuesFigures(
    int Members,
    double OrderP95Ms,
    double CallbackP95Ms,
    double ImportSeconds,
    double CloseSeconds,
    double NewMonthSeconds,
    double StatementSeconds
);

/// <summary>
/// <c>dues</c>: a thousand payments in a minute, a company's import and close, and a province's new month and
/// statement.
/// </summary>
internal static class DuesCommand
{
    private const int Payers = 1_000;
    private const int Company = 10_730;

    public static Command Create()
    {
        var members = Shared.Number("--members", 260_000, "members who get a new month, and lines of the statement");
        var database = Shared.Database(
            "connection string of an empty PostgreSQL database, for all but the payments; default SQLite"
        );
        var command = new Command("dues", "measure payments, the import of bases, a new month, a statement and closing")
        {
            members,
            database,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var folder = Directory.CreateTempSubdirectory("hub-dues-");
                try
                {
                    var (order, callback) = await PayAsync(cancellation);
                    var figures = await BulkAsync(
                        new StorageOptions { Data = folder.FullName, Postgres = parsed.GetValue(database) },
                        Math.Max(Company, parsed.GetValue(members))
                    );
                    Report.Show(
                        "dues",
                        [("hub", figures with { OrderP95Ms = order, CallbackP95Ms = callback })],
                        "providers: the simulator, in this process"
                    );
                    return 0;
                }
                finally
                {
                    folder.Delete(recursive: true);
                }
            }
        );
        return command;
    }

    private static async Task<(double Order, double Callback)> PayAsync(CancellationToken cancellation)
    {
        await using var crowd = await PayingCrowd.StartAsync(Payers, null, cancellation);
        var times = await Task.WhenAll(
            Enumerable
                .Range(0, Payers)
                .Select(async member =>
                {
                    await Task.Delay(TimeSpan.FromMinutes(1) * member / Payers, cancellation);
                    string? order = null;
                    return (
                        Order: await TimeAsync(async () =>
                            order = await crowd.OrderAsync(member, member, cancellation)
                        ),
                        Callback: await TimeAsync(() => crowd.Bank.Pay(order!))
                    );
                })
        );
        return (P95(times.Select(static it => it.Order)), P95(times.Select(static it => it.Callback)));

        static double P95(IEnumerable<double> seconds) =>
            Math.Round(seconds.Order().ElementAt(Payers * 95 / 100) * 1_000);
    }

    private static async Task<DuesFigures> BulkAsync(StorageOptions storage, int members)
    {
        var clock = new ShiftedClock();
        await using var database = await HubDatabase.OpenAsync(storage);
        await using var silo = await TestSilo.StartAsync(clock, services =>
            services.AddLogging().AddHubStorage(database).AddHubGrains()
        );
        var scene = new DuesScene(silo.Services, clock);
        await scene.SetAsync();
        var (books, officer, bases) = (scene.Committee.Id, scene.Committee.Finance, scene.Get<BaseService>());
        var people = Enumerable
            .Range(0, members)
            .Select(nth => new RosterMember(
                Ids.New("m-"),
                RegistrationNumber.Mint(110_108, 2020, 1, nth + 1),
                $"成员{nth}",
                Category.Full,
                Relation.Registered,
                nth < Company ? scene.Branch.Id : scene.Root.Id,
                null,
                null,
                null,
                false
            ))
            .ToList();
        await new RosterWriter(database, new FakeClock()).ImportAsync(RosterPlan.Empty with { Members = people });

        var file = TableFile.Of(
            string.Join(
                '\n',
                people.Take(Company).Select(static it => $"{it.Number},5000,2026-06").Prepend("登记号码,基数,起始月份")
            )
        );
        var import = await TimeAsync(async () =>
            Done((await bases.Import(officer, (await bases.People(officer, books))!, file, write: true)).Item1)
        );
        await Parallel.ForEachAsync(
            people.Take(Company),
            new ParallelOptions { MaxDegreeOfParallelism = 32 },
            async (it, _) => Done(await scene.Dues.TakeCash(officer, it.Id, new(NewId(), June, PayingCrowd.Fen)))
        );

        // Everybody else leaves June unpaid, so the new month also has to remind them.
        await database.Execute(
            $"""
            insert into dues_base (member, since, kind, fen, currency, entered_by, at) select id, {June}, 'Monthly',
                500000, 'CNY', '', 0 from member where node = {scene.Root.Id};
            insert into dues_order (id, member, books, node, channel, fen, bill, state, at, paid, paid_at) select id,
                id, {books}, node, 'Wallet', 5000, '', 'Paid', 0, 5000, 0 from member
            """
        );
        await scene.OnAsync("2026-06-11");
        var month = await TimeAsync(() => scene.OnAsync("2026-07-01"));
        var statement = await TimeAsync(() =>
            scene
                .Get<Statements>()
                .Match(
                    books,
                    PayChannel.Wallet,
                    June,
                    people.Select(static it => new ProviderLine(it.Id, PayingCrowd.Fen, 30))
                )
        );
        var close = await TimeAsync(async () =>
            Done(await scene.Get<Closing>().Close(officer, books, new(NewId(), June, Company * PayingCrowd.Fen)))
        );
        var written = await database.First<(long, long)>(
            $"select (select count(*) from dues_month where month > {June}), (select count(*) from statement_line where state = 'Matched')"
        );
        return written == (members, members)
            ? new DuesFigures(members, 0, 0, import, close, month, statement)
            : throw new InvalidOperationException($"Months and lines: {written}");
    }

    private static async Task<double> TimeAsync(Func<Task> work)
    {
        var watch = Stopwatch.StartNew();
        await work();
        return Math.Round(watch.Elapsed.TotalSeconds, 3);
    }
}
