using System.Text.Json.Nodes;
using Bench.Participation;
using Bench.Voice;
using Microsoft.Playwright;
using Platform.Storage;

namespace Bench.Rush;

/// <summary>A hub of its own, a chair who speaks, the people who come, and the top secretary with 参与 open.</summary>
internal sealed class RushRun(
    RushPlan plan,
    BenchHub hub,
    SampleProxy? proxy,
    Company? company,
    CancellationToken cancellation
)
{
    /// <summary>All come from one address. Every other limit of coming in is as shipped.</summary>
    public const string Lifted = "Live__ConnectionsPerAddress=0";

    /// <summary>The chair, the real Chromium and the first listeners.</summary>
    private const int Others = 2 + Meeting.Listeners;
    private readonly Person[] _people =
    [
        .. hub.Members.Zip(hub.Tokens, static (member, token) => new Person(member, token)),
    ];
    private readonly string _url = proxy?.Url ?? hub.Url;

    private Uri Url => new(_url);

    public static async Task<RushFigures> MeasureAsync(RushPlan plan, CancellationToken cancellation)
    {
        var (figures, visit, people) = await MeasureHubAsync(plan, cancellation);
        return plan.Floor
            ? figures with
            {
                Floor = await FloorRun.MeasureAsync(plan, visit, people, cancellation),
            }
            : figures;
    }

    public static Task<bool> WarmUpAsync(
        RushPlan plan,
        Func<Loop, Crowd> create,
        Person[] people,
        CancellationToken cancellation
    ) =>
        Loop.RunAsync(
            async loop =>
            {
                var crowd = create(loop);
                await crowd.GatherAsync(people.Take(plan.Warmup));
                await crowd.TapAsync(plan.TapEveryMs);
                await crowd.FinishAsync();
                return true;
            },
            cancellation
        );

    /// <summary>Waits some seconds at most for a server to be done with its start, or with those who have left.</summary>
    public static async Task RestAsync(ServerProcess server, CancellationToken cancellation)
    {
        for (var (look, before) = (0, double.MinValue); look < 20 && server.Cpu() - before > 0.05; look++)
        {
            before = server.Cpu();
            await Task.Delay(500, cancellation);
        }
    }

    private static async Task<(RushFigures, Visit, Person[])> MeasureHubAsync(
        RushPlan plan,
        CancellationToken cancellation
    )
    {
        await using var company = plan.Way == WarmRoutes.WeCom ? await Company.StartAsync(cancellation) : null;
        await using var proxy = plan.Nginx ? new SampleProxy() : null;
        string[] settings =
        [
            "Live__HandshakesPerCore",
            .. proxy is null ? BenchTls.Settings : [$"HUB__Url={proxy.Url}", "HUB__Proxies=127.0.0.1"],
            .. company?.Settings ?? [],
        ];
        await using var hub = await BenchHub.StartWithPastAsync(
            plan.Years,
            plan.Members + Others,
            plan.Hub,
            settings,
            cancellation
        );
        await (proxy?.StartAsync(hub.Url) ?? Task.CompletedTask);
        await (company is null ? Task.CompletedTask : Company.LinkAllAsync(hub, cancellation));
        // Chromium starts later, and so keeps to the same core.
        await using var aside = await Pinning.StepAsideAsync();
        return await new RushRun(plan, hub, proxy, company, cancellation).RunAsync();
    }

    private async Task<(RushFigures, Visit, Person[])> RunAsync()
    {
        var visit = await InRoomAsync(async meeting =>
        {
            var recorded = await Task.Run(() => Recorder.RecordAsync(plan.Way, Url, meeting.Room, _people[1], company));
            recorded = plan.Connections is { } max ? recorded.Over(max) : recorded;
            await Console.Error.WriteLineAsync(
                $"Chromium's visit, with a round trip of {Recorder.RoundTripMs} ms:\n{string.Join('\n', recorded.Lines())}"
            );
            await WarmUpAsync(plan, loop => CrowdOn(loop, recorded), _people[Others..], cancellation);
            return recorded;
        });
        await (plan.Warmup == 0 ? hub.RestartAsync() : Task.CompletedTask);
        await using var phone = plan.Browser
            ? await RealPhone.StartAsync(Url, RealPhone.Session(Url, _people[1].Token))
            : null;
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation);
        await using var page = await OpenPage.OpenAsync(_url, database);
        await RestAsync(hub.Process, cancellation);
        var figures = await InRoomAsync(meeting => RushAsync(meeting, visit.To(Url, meeting.Room), phone));
        return (plan.Quiet ? figures with { Quiet = await QuietRushAsync(visit) } : figures, visit, _people[Others..]);
    }

    private async Task<CrowdFigures> QuietRushAsync(Visit visit)
    {
        await (plan.Warmup == 0 ? hub.RestartAsync() : Task.CompletedTask);
        await RestAsync(hub.Process, cancellation);
        var room = await Summons.OpenAsync(_url, _people[0].Token, cancellation, voice: "turns");
        return await Loop.RunAsync(
            async loop =>
            {
                var crowd = new Crowd(loop, visit.To(Url, room)) { Company = company, IsQuiet = true };
                await crowd.GatherAsync(_people[Others..]);
                await Console.Error.WriteLineAsync($"measuring the hub without a speaker, process {hub.Process.Id}");
                return await new Meter(plan, loop, hub.Process, proxy).MeasureAsync(crowd);
            },
            cancellation
        );
    }

    private Crowd CrowdOn(Loop loop, Visit visit) => new(loop, visit) { Company = company, HasSpeaker = true };

    private Task<T> InRoomAsync<T>(Func<Meeting, Task<T>> act) =>
        Loop.RunAsync(
            async loop =>
            {
                var meeting = new Meeting(
                    loop,
                    Url,
                    await Summons.OpenAsync(_url, _people[0].Token, cancellation, voice: "turns")
                );
                await meeting.OpenAsync(_people[0], _people[2..Others]);
                var result = await act(meeting);
                await meeting.CloseAsync();
                return result;
            },
            cancellation
        );

    private async Task<RushFigures> RushAsync(Meeting meeting, Visit visit, RealPhone? phone)
    {
        var (begun, watched) = (Loop.Promise<Task>(), Loop.Promise<SeatedFigures>());
        var rush = Loop.RunAsync(
            async loop =>
            {
                var crowd = CrowdOn(loop, visit);
                await crowd.GatherAsync(_people[Others..]);
                await Console.Error.WriteLineAsync($"measuring the hub, process {hub.Process.Id}");
                var browser = Task.Run(async () => phone is null ? null : await TapAsync(phone, meeting.Room));
                var measuring = new Meter(plan, loop, hub.Process, proxy).MeasureAsync(crowd);
                begun.SetResult(measuring);
                // The crowd stays until all has been counted.
                return new RushFigures(await measuring)
                {
                    Way = $"{plan.Way}".ToLowerInvariant(),
                    AlreadySeated = await watched.Task,
                    BrowserSeatedMs = await browser,
                    Present = await PresentAsync(meeting.Room),
                    PresentExpected = _people.Length - (phone is null ? 1 : 0),
                    Visit = [.. visit.Lines()],
                };
            },
            cancellation
        );
        if (await Task.WhenAny(begun.Task, rush) != rush)
        {
            watched.SetResult(
                await meeting.WatchAsync(await begun.Task, visit.Steps.OfType<Dial>().FirstOrDefault()?.Preface)
            );
        }

        return await rush;
    }

    /// <summary>In the middle of the crowd. Like the others, it taps again where the page itself does not come.</summary>
    private async Task<int?> TapAsync(RealPhone phone, string room)
    {
        await Task.Delay(plan.Seconds * 500, cancellation);
        for (var tapped = VoiceRun.Now(); tapped + Crowd.PatienceMs - VoiceRun.Now() is > 0 and var left; )
        {
            try
            {
                phone.Page.SetDefaultTimeout((float)left);
                await phone.OpenAsync($"/room/{room}");
                var hearing = phone.HearAsync();
                while (await Task.WhenAny(hearing, Task.Delay(30_000, CancellationToken.None)) != hearing)
                {
                    await Console.Error.WriteLineAsync($"the real Chromium still waits at {await phone.ShownAsync()}");
                }

                var heard = await hearing;
                // Playing on, it would take from the generator's core.
                await phone.OpenAsync("about:blank");
                return (int)(heard - tapped);
            }
            catch (Exception fault) when (fault is PlaywrightException or TimeoutException)
            {
                await Console.Error.WriteLineAsync($"the real Chromium: {fault.Message.Split('\n')[0]}");
                await Task.Delay(3_000, cancellation);
            }
        }

        return null;
    }

    private async Task<int?> PresentAsync(string room)
    {
        using var http = new HttpClient(LoopbackTls.Handler());
        http.DefaultRequestHeaders.Add("Cookie", $"{Device.SessionCookie}={_people[0].Token}");
        try
        {
            return (int?)
                JsonNode.Parse(await http.GetStringAsync($"{_url}/api/gatherings/{room}/ending", cancellation))![
                    "present"
                ];
        }
        catch (Exception fault) when (fault is HttpRequestException or TaskCanceledException)
        {
            await Console.Error.WriteLineAsync($"the hub did not say who is present: {fault.Message}");
            return null;
        }
    }
}
