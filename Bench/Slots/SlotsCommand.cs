using System.CommandLine;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Storage;

namespace Bench.Slots;

/// <summary>One rush. <paramref name="Stored"/> is read from the database afterwards.</summary>
internal sealed record RushFigures(int Taps, int Booked, int Refused, long Stored, int AllAnsweredMs);

/// <summary>
/// <c>slots</c>: at 12:30 everybody taps at once on the few slots of one day of duty. A hub that has just started, then
/// the same hub again.
/// </summary>
internal static class SlotsCommand
{
    private const int Slots = 40;
    private const int SlotMinutes = 10;
    private const int SlowestMs = 3_000;

    /// <summary>As a proxy in front of the hub would have.</summary>
    private const int Connections = 256;

    public static Command Create()
    {
        var (members, taps) = (
            Shared.Number("--members", 10_730, "members with a session"),
            Shared.Number("--taps", 2_000, "people who tap in one rush")
        );
        var (json, dll) = (Shared.Json(), Shared.Hub());
        var command = new Command("slots", "measure a rush on the slots of one day of duty")
        {
            members,
            taps,
            json,
            dll,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    async stop =>
                    {
                        await using var hub = await BenchHub.StartAsync(
                            Math.Max(parsed.GetValue(members), 2 * parsed.GetValue(taps)),
                            parsed.GetValue(dll)
                        );
                        var (first, second) = (
                            await RushAsync(hub, 0, parsed.GetValue(taps), stop),
                            await RushAsync(hub, 1, parsed.GetValue(taps), stop)
                        );
                        Report.Show(
                            $"taps on {Slots} slots",
                            [("just started", first), ("again", second)],
                            $"every tap by another member, over {Connections} connections"
                        );
                        await Report.WriteAsync(new { first, second }, parsed.GetValue(json), stop);
                        return new[] { first, second }.All(static it =>
                            it is { Booked: Slots, Stored: Slots, AllAnsweredMs: <= SlowestMs }
                            && it.Refused == it.Taps - Slots
                        )
                            ? 0
                            : 1;
                    },
                    cancellation
                )
        );
        return command;
    }

    private static async Task<RushFigures> RushAsync(BenchHub hub, int round, int taps, CancellationToken cancellation)
    {
        var (day, starts) = ($"dd-bench{round}", TestDate.Now.AddDays(round + 1));
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation);
        await database.Execute(
            $"insert into agency (id, node, kind, name, position, created_at) values ({day}, {Provision.Node}, 'Agency', '公安分局', {round}, 0)",
            cancellation
        );
        await database.Execute(
            $"""
            insert into duty_day (id, agency, starts_at, ends_at, slot_minutes, place, by_rota)
            values ({day}, {day}, {starts}, {starts.AddMinutes(Slots * SlotMinutes)}, {SlotMinutes}, '会客厅', 0)
            """,
            cancellation
        );

        using var handler = new SocketsHttpHandler { MaxConnectionsPerServer = Connections, UseCookies = false };
        using var http = new HttpClient(handler)
        {
            DefaultRequestHeaders = { { "X-Hub-Client", "1" }, { "Origin", hub.Url } },
        };
        var clock = Stopwatch.StartNew();
        var answers = await Task.WhenAll(
            hub.Tokens.Skip(round * taps)
                .Take(taps)
                .Select(
                    async (token, nth) =>
                    {
                        using var tap = new HttpRequestMessage(HttpMethod.Post, $"{hub.Url}/api/duty-days/{day}/book")
                        {
                            Headers = { { "Cookie", $"hub-session={token}" } },
                            Content = JsonContent.Create(
                                new { requestId = $"r-{nth}", at = starts.AddMinutes(nth % Slots * SlotMinutes).Ms() }
                            ),
                        };
                        using var answer = await http.SendAsync(tap, cancellation);
                        return answer.StatusCode;
                    }
                )
        );
        var answered = (int)clock.ElapsedMilliseconds;
        return new RushFigures(
            taps,
            answers.Count(static it => it == HttpStatusCode.Created),
            answers.Count(static it => it == HttpStatusCode.Conflict),
            await database.First<long>($"select count(*) from appointment where duty = {day}", cancellation),
            answered
        );
    }
}
