using Bench.Pictures;
using Bench.Voice;

namespace Bench.Faults.Cluster;

/// <summary>R30: a speaker and a listener in Chromium are on two web nodes, and each node is killed in turn.</summary>
internal static class VoiceNodeKilled
{
    private const double MaxBack = 5;
    private static readonly TimeSpan Listening = TimeSpan.FromSeconds(10);

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        await using var stage = await ClusterStage.SetAsync(plan, 2, ["silo", "web", "web", "web"], cancellation);
        var webs = stage.Nodes[1..];
        // They stand for a load balancer, which sends the clients of a dead node to the third.
        await using var speakersWay = new FaultProxy(new Uri(webs[0].Url).Port);
        await using var listenersWay = new FaultProxy(new Uri(webs[1].Url).Port);
        var browser = await Chromium.SpeakingAsync();
        await using var speaker = await VoiceRun.VisitAsync(browser, speakersWay.Url, stage.Tokens[0], Probes.Mouth);
        await using var listener = await VoiceRun.VisitAsync(browser, listenersWay.Url, stage.Tokens[1], Probes.Ear);
        var room = await VoiceRun.SummonAsync(speaker);
        var (mouth, ear) = (await VoiceRun.EnterAsync(speaker, room), await VoiceRun.EnterAsync(listener, room));
        await mouth.GetByTestId("microphone-open").ClickAsync();
        await ear.Locator("[data-testid=voice]:has([data-testid=voice-speaker]) .says").ClickAsync();
        await Task.Delay(Listening, cancellation);

        var back = new List<double>();
        foreach (var (node, way) in webs.Zip([speakersWay, listenersWay]))
        {
            var killedAt = VoiceRun.Now();
            way.Target = new System.Net.IPEndPoint(System.Net.IPAddress.Loopback, new Uri(webs[2].Url).Port);
            await node.KillAsync();
            var deadAt = VoiceRun.Now();
            await Task.Delay(Listening, cancellation);
            var heard = VoiceRun.Delays(await Recording.TakeAsync(mouth), await Recording.TakeAsync(ear));
            // What was spoken before may still come out of the listener's buffer.
            back.Add((heard.First(it => it.At - it.Ms > deadAt).At - killedAt) / 1_000);
            say($"speech is heard again after {back[^1]:F1} s");
        }

        return new Finding(
            "R30",
            "1 silo, 3 web nodes, 2 browsers",
            0,
            0,
            0,
            0,
            back.Max(),
            $"the speaker's node {back[0]:F1} s, the listener's {back[1]:F1} s",
            back.Max() <= MaxBack
        );
    }
}
