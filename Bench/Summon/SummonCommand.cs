using System.CommandLine;
using System.Diagnostics;
using Bench.Fanout;
using Demo.Simulate;
using Storage;

namespace Bench.Summon;

/// <summary>A full room, by itself or while others are summoned.</summary>
/// <param name="Called">People without an open page.</param>
/// <param name="HandedSeconds">From the summons until the provider had a message for each of them.</param>
internal sealed record SummonFigures(
    int Inside,
    int Called,
    double HandedSeconds,
    int P50Ms,
    int P99Ms,
    int AckP99Ms,
    double? ServerCpuShare
);

/// <summary><c>summon</c>: people with closed pages are called to their phones while a full room goes on.</summary>
internal static class SummonCommand
{
    private const double HandedMost = 10;

    /// <summary>To browsers each message is a call of its own.</summary>
    private const double HandedToBrowsersMost = 60;
    private const double SlowerMost = 1.2;

    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "members in the room");
        var closed = Shared.Number("--closed", 2_000, "people without an open page");
        var rate = Shared.Number("--rate", 60, "posts a second in the room");
        var seconds = Shared.Number("--seconds", 15, "how long each part is measured");
        var warmup = Shared.Number("--warmup", 30, "seconds of the same load before the first");
        var browsers = new Option<bool>("--browsers")
        {
            Description = "they are called by web push, a message each, and not by 企业微信",
        };
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("summon", "measure a summons to closed pages")
        {
            members,
            closed,
            rate,
            seconds,
            warmup,
            browsers,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    stop =>
                        RunAsync(
                            new FanoutPlan(
                                parsed.GetValue(members),
                                parsed.GetValue(rate),
                                parsed.GetValue(seconds),
                                parsed.GetValue(warmup),
                                parsed.GetValue(json),
                                [],
                                null,
                                null,
                                null,
                                parsed.GetValue(hub)
                            ),
                            parsed.GetValue(closed),
                            parsed.GetValue(browsers),
                            stop
                        ),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(FanoutPlan plan, int closed, bool browsers, CancellationToken cancellation)
    {
        var phones = new Simulator(TestDate.Clock);
        await using var provider = await Simulator.StartAsync(phones, 0, cancellation);
        await using var hub = await BenchHub.StartAsync(
            plan.Members + closed,
            plan.Hub,
            "Outside__Trusted=127.0.0.1",
            $"WeCom__Base={provider.Urls.First()}",
            "WeCom__Corp=bench",
            "WeCom__Agent=1",
            $"WeCom__Secret={"bench"}"
        );
        await using (var database = await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation))
        {
            // Nobody's phone is silent, at whatever hour this runs.
            await database.Execute(
                $"insert into quiet_hours (member, starts, ends) select id, 0, 0 from member",
                cancellation
            );
            var (way, browser) = (browsers ? "WebPush" : "WeCom", phones.Push.Browser(provider.Urls.First(), ""));
            await database.Execute(
                $"""
                insert into contact (channel, address, member) select {way}, id, id from member
                    where cast(substr(id, 8) as integer) >= {plan.Members}
                """,
                cancellation
            );
            await database.Execute(
                $"""
                insert into push_browser (endpoint, member, p256dh, auth, at)
                select {browser.Endpoint} || member, member, {browser.P256dh}, {browser.Auth}, 0 from contact
                    where channel = 'WebPush'
                """,
                cancellation
            );
        }

        var room = await hub.OpenAsync(cancellation);
        // Who is called to the room itself is no part of the measurement.
        await HandedAsync(phones, closed, cancellation);
        var handed = 0.0;
        var alone = await MeasureAsync(plan, null);
        var meanwhile = await MeasureAsync(plan with { Warmup = plan.Warmup / 3 }, async () =>
        {
            var clock = Stopwatch.StartNew();
            await hub.OpenAsync(cancellation);
            await HandedAsync(phones, closed * 2, cancellation);
            handed = Math.Round(clock.Elapsed.TotalSeconds, 1);
        });
        var (before, during) = (Of(alone, 0, 0), Of(meanwhile, closed, handed));
        Report.Show(
            $"{closed} people called while {plan.Members} are in a room with {plan.Rate} posts/s; lifted: {BenchHub.Lifted}",
            [("room alone", before), ("meanwhile", during)]
        );
        await Report.WriteAsync(
            new
            {
                lifted = BenchHub.Lifted,
                alone = before,
                meanwhile = during,
            },
            plan.Json,
            cancellation
        );
        return handed <= (browsers ? HandedToBrowsersMost : HandedMost) && during.P99Ms <= before.P99Ms * SlowerMost
            ? 0
            : 1;

        Task<FanoutFigures> MeasureAsync(FanoutPlan part, Func<Task>? other) =>
            new Load(part, hub.Url, hub.Tokens, room, hub.Process, static tally => new LeanClient(tally))
            {
                Meanwhile = other,
            }.RunAsync(other is null ? "alone" : "meanwhile", cancellation);

        SummonFigures Of(FanoutFigures figures, int called, double seconds) =>
            new(plan.Members, called, seconds, figures.P50Ms, figures.P99Ms, figures.AckP99Ms, figures.ServerCpuShare);
    }

    private static async Task HandedAsync(Simulator phones, int messages, CancellationToken cancellation)
    {
        for (var seen = 0; seen < messages; )
        {
            seen += (await phones.After(seen, cancellation)).Length;
        }
    }
}
