using Bench.Lecture;

namespace Bench.Faults;

/// <summary>R29: kill -9 in the middle of a recorded sentence, and again while the groups are out.</summary>
internal static class StageKilled
{
    private const int Members = 60;
    private const double MaxLostSeconds = 5;

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        await using var hub = await BenchHub.StartAsync(Members + 1, plan.Hub);
        var hall = await hub.OpenAsync(cancellation);
        var people = await Participant.EnterAsync(hub, hall, cancellation);
        await people[0].PostAsync("voice", new { mode = "turns" });
        await people[0].PostAsync("recording", new { on = true });
        var spoken = await people[0].SpeakAsync(hall, cancellation);
        await KillAsync();

        await people[0]
            .PostAsync(
                "breakouts",
                new
                {
                    by = "random",
                    size = 6,
                    question = "先补哪一条？",
                    minutes = 10,
                }
            );
        var before = await Task.WhenAll(
            people[1..]
                .Select(
                    static async (person, nth) =>
                    {
                        await person.GoToGroupAsync();
                        return (
                            person.Group,
                            Seq: await person.CallAsync(
                                "Post",
                                person.Group!,
                                new { clientId = "c-1", text = $"意见{nth}" }
                            )
                        );
                    }
                )
        );
        await KillAsync();

        var (moved, lost) = (0, 0);
        foreach (var (nth, person) in people[1..].Index())
        {
            await person.GoToGroupAsync();
            var log = await person.GetAsync($"/api/breakouts/{person.Group}/log?after={before[nth].Seq - 1}&count=1");
            moved += person.Group == before[nth].Group ? 0 : 1;
            lost += log.GetProperty("entries")
                .EnumerateArray()
                .Any(it => it.GetProperty("text").ValueEquals($"意见{nth}"))
                ? 0
                : 1;
        }

        await people[0].CallAsync("Close", hall);
        var missing =
            spoken.TotalSeconds - ((await people[0].GetAsync("replay")).GetProperty("length").GetInt32() / 1_000.0);
        Array.ForEach(people, static it => it.Dispose());
        return new Finding(
            "R29",
            $"2 kills, {Members} clients",
            Members,
            lost,
            0,
            moved,
            null,
            $"the recording lacks {missing:F1} s",
            lost + moved == 0 && missing <= MaxLostSeconds
        );

        async Task KillAsync()
        {
            await hub.CrashAsync();
            Array.ForEach(people, static it => it.Dispose());
            people = await Participant.EnterAsync(hub, hall, cancellation);
            say("everybody is back");
        }
    }
}
