using Platform.Storage;

namespace Web.Tests.Live;

/// <summary>
/// R1: the process is killed in the middle of a burst. What was acknowledged is there, and every client comes back by
/// itself.
/// </summary>
[Trait("Category", "Slow")]
public sealed class CrashTests
{
    private const int Members = 100;
    private const int Rounds = 2;

    [Fact]
    public async Task R1_kill_9_in_a_burst_loses_nothing_that_was_acknowledged()
    {
        using var patience = new CancellationTokenSource(Timing.Hang * Rounds);
        var folder = Directory.CreateTempSubdirectory("hub-crash-").FullName;
        var lifted = new Dictionary<string, string> { ["Room__MemberRate"] = "0", ["Room__RoomRate"] = "0" };
        var silo = Repository.Hub;
        var tokens = await Provision.FillAsync(folder, Members);
        var acknowledged = new Acknowledged();
        var hub = await ServerProcess.StartAsync(silo, ["run", "--port", "0", "--data", folder], lifted);
        try
        {
            var port = new Uri(hub.Url).Port;
            var gathering = await Summons.OpenAsync(hub.Url, tokens[0], patience.Token);
            var home = new Habitat(hub.Url, gathering, acknowledged, static () =>
                TimeSpan.FromMilliseconds(Random.Shared.Next(50, 400))
            );
            var members = tokens.Select((token, i) => new Survivor(home, token, i)).ToArray();
            var living = Task.WhenAll(members.Select(m => m.LiveAsync(patience.Token)));
            for (var round = 0; round < Rounds; round++)
            {
                await acknowledged.ReachAsync(150 * (round + 1), patience.Token);
                hub.Kill();
                await hub.DisposeAsync();
                hub = await ServerProcess.StartAsync(silo, ["run", "--port", $"{port}", "--data", folder], lifted);
            }

            await acknowledged.ReachAsync(150 * (Rounds + 1), patience.Token);
            foreach (var member in members)
            {
                member.Finish();
            }

            await living;
            Assert.Equal(0, acknowledged.Doubled);
            await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = folder });
            var stored = await database.Query<long>(
                $"select seq from message where gathering = {gathering} and kind = 'Message'"
            );
            Assert.Empty(acknowledged.Texts.Keys.Except(stored));
            var last = acknowledged.Texts.Keys.Max();
            foreach (var member in members)
            {
                await member.FollowToAsync(last, patience.Token);
                Assert.Equal(1, member.Snapshots);
                Assert.All(acknowledged.Texts, ack =>
                    Assert.True(member.Holds(ack.Key, ack.Value), $"{ack.Key} is missing")
                );
            }
        }
        finally
        {
            await hub.DisposeAsync();
            Directory.Delete(folder, recursive: true);
        }
    }
}
