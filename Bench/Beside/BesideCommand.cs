using System.CommandLine;
using Bench.Voice;
using Platform.Storage;

namespace Bench.Beside;

/// <param name="Beside">By the kind of work. Its seconds are those that the work took.</param>
internal sealed record BesideFigures(
    int Members,
    bool Voice,
    RoomFigures Alone,
    OrderedDictionary<string, RoomFigures> Beside
)
{
    /// <summary>The highest p99 beside any work, over the room's own.</summary>
    public double WorstP99Ratio => Math.Round(Beside.Values.Max(static it => it.P99Ms) / (double)Alone.P99Ms, 2);
}

/// <summary><c>beside</c>: a room over TLS, alone and while the hub does each kind of heavy work.</summary>
internal static class BesideCommand
{
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(20),
        Alone = TimeSpan.FromSeconds(30);

    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "people in the room");
        var silent = new Option<bool>("--no-voice") { Description = "nobody speaks, so messages wait for no sound" };
        var only = new Option<string[]>("--only")
        {
            Description = "the kinds of work; default all",
            AllowMultipleArgumentsPerToken = true,
        };
        only.AcceptOnlyFromAmong(Chores.Names);
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("beside", "measure a room beside each kind of heavy work")
        {
            members,
            silent,
            only,
            json,
            hub,
        };
        command.Validators.Add(result =>
        {
            if (
                result.GetResult(members)?.Tokens is [var count]
                && int.TryParse(count.Value, out var requested)
                && requested < 2
            )
            {
                result.AddError("--members must be at least 2.");
            }
        });
        command.SetAction(
            (parsed, cancellation) =>
            {
                // The clients read on the thread that polls their sockets, which halves their cost.
                Environment.SetEnvironmentVariable(VoiceRun.InlineSockets, "1");
                return Pinning.RunAsync(
                    async stop =>
                    {
                        var figures = await MeasureAsync(
                            parsed.GetValue(members),
                            !parsed.GetValue(silent),
                            parsed.GetValue(only) is [_, ..] some ? some : Chores.Names,
                            parsed.GetValue(hub) ?? Repository.Hub,
                            stop
                        );
                        Report.Show(
                            $"{figures.Members} members, 10 posts/s, {(figures.Voice ? "a" : "no")} speaker, TLS; lifted: {BenchHub.Lifted}",
                            [("alone", figures.Alone), .. figures.Beside.Select(static it => (it.Key, it.Value))]
                        );
                        await Report.WriteAsync(figures, parsed.GetValue(json), stop);
                        return figures.Beside.Values.Append(figures.Alone).All(static it => it.Lost == 0) ? 0 : 1;
                    },
                    isFrugal: true,
                    cancellation
                );
            }
        );
        return command;
    }

    private static async Task<BesideFigures> MeasureAsync(
        int members,
        bool speaks,
        string[] wanted,
        string dll,
        CancellationToken cancellation
    )
    {
        var folder = Directory.CreateTempSubdirectory("hub-beside-").FullName;
        try
        {
            var tokens = await Provision.FillAsync(folder, members);
            await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = folder }, cancellation);
            var chores = new Chores(database, cancellation);
            await chores.FillAsync(wanted);
            await using var hub = await ServerProcess.StartAsync(
                dll,
                ["run", "--port", "0", "--data", folder],
                BenchHub.SettingsWith([$"{VoiceRun.InlineSockets}=0", .. BenchTls.Settings])
            );
            await DutyWork.SettledAsync(database, cancellation);
            using var room = await BusyRoom.EnterAsync(hub.Url, tokens, speaks, cancellation);
            await room.TalkAsync(Task.Delay(WarmUp, cancellation), cancellation);
            await Console.Error.WriteLineAsync($"measuring the room alone, process {hub.Id}");
            var alone = await room.TalkAsync(Task.Delay(Alone, cancellation), cancellation);
            var beside = new OrderedDictionary<string, RoomFigures>();
            foreach (var chore in chores.On(hub, tokens[0]).Where(it => wanted.Contains(it.Name)))
            {
                await chore.Prepare();
                await Console.Error.WriteLineAsync($"measuring it beside: {chore.Name}");
                beside[chore.Name] = await room.TalkAsync(Task.Run(chore.Finish, cancellation), cancellation);
            }

            return new BesideFigures(members, speaks, alone, beside);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
