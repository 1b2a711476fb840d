using System.Diagnostics;
using System.Security.Cryptography;
using Demo.Simulate;
using Platform.Storage;
using Platform.Storage.Audit;
using Platform.Storage.Backups;

namespace Bench.Faults;

/// <summary>
/// R24: a backup is made while everybody posts and a summons waits to go out, and is restored into the other database, once in each
/// direction. The copy runs with the channels of the real system and is summoned itself.
/// </summary>
internal static class BackedUp
{
    private const int Burst = 40;

    /// <summary>Members whose pages are closed, so that a summons goes to their phones.</summary>
    private const int Away = 50;

    /// <summary>Several rounds of the dispatcher.</summary>
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(8);

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var (first, second) = (
            await PlayAsync(plan, fromPostgres: false, say, cancellation),
            await PlayAsync(plan, fromPostgres: true, say, cancellation)
        );
        return first with
        {
            Acknowledged = first.Acknowledged + second.Acknowledged,
            Lost = first.Lost + second.Lost,
            Doubled = first.Doubled + second.Doubled,
            Unequal = first.Unequal + second.Unequal,
            Note = $"{first.Note}. {second.Note}",
            Holds = first.Holds && second.Holds,
        };
    }

    private static async Task<Finding> PlayAsync(
        FaultPlan plan,
        bool fromPostgres,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        await using var stage = await Stage.SetAsync(plan, plan.Members + Away, fromPostgres, cancellation);
        await using var crowd = await Crowd.EnterAsync(stage, plan.Members, plan.Rate, cancellation);
        await using var source = await HubDatabase.OpenAsync(stage.Storage, cancellation);
        await source.Execute(
            $"insert into quiet_hours (member, starts, ends) select id, 0, 0 from member",
            cancellation
        );
        await source.Execute(
            $"insert into contact (channel, address, member) select 'WeCom', id, id from member",
            cancellation
        );
        await source.Execute($"update inbox set next_at = {TestDate.Now.AddHours(1)}", cancellation);
        await crowd.MoreAsync(Burst, cancellation);

        var (file, promised) = (Path.Combine(stage.Storage.Data, "backup.hub"), crowd.Acknowledged.Texts.Keys.Max());
        var backup = await RunAsync(plan, stage.Storage, ["backup", file], cancellation);
        await crowd.MoreAsync(Burst, cancellation);
        var reckoning = await crowd.ReckonAsync(stage, cancellation);
        await using var server = fromPostgres ? null : await PostgresServer.StartAsync();
        var target = new StorageOptions
        {
            Data = Path.Combine(stage.Storage.Data, "copy"),
            Postgres = server is null ? null : await server.CreateDatabaseAsync(),
        };
        var restore = await RunAsync(
            plan,
            target,
            ["restore", file, "--key-file", Path.Combine(stage.Storage.Data, BackupKey.FileName)],
            cancellation
        );

        await using var copy = await HubDatabase.OpenAsync(target, cancellation);
        BackupFile.Peek(file, out var manifest).Dispose();
        var unequal = await copy.WriteAsync(
            async (_, transaction) =>
                await manifest
                    .Tables.ToAsyncEnumerable()
                    .CountAsync(
                        async (table, _) =>
                            await transaction.RowsAsync(table.Name)
                            != table.Rows + (table.Name is "audit" or "backup" ? 1 : 0),
                        cancellation
                    ),
            cancellation
        );
        var (head, entries) = await copy.First<(long, long)>(
            $"select head, (select count(*) from message where gathering = g.id) from gathering g where id = {stage.Gathering}",
            cancellation
        );
        var verifies =
            (await new AuditVerifier(copy).RunAsync(manifest.AuditHead, cancellation: cancellation)).Break is null;
        var unsent = await copy.First<long>($"select count(*) from inbox where next_at is not null", cancellation);

        var phones = new Simulator(TestDate.Clock);
        await using var provider = await Simulator.StartAsync(phones, 0, cancellation);
        await using var hub = await ServerProcess.StartAsync(
            plan.Hub,
            ["run", "--port", "0", "--data", target.Data, "--log", "Critical"],
            new Dictionary<string, string>
            {
                ["HUB__Database"] = target.Postgres ?? "",
                ["WeCom__Base"] = provider.Urls.First(),
                ["WeCom__Corp"] = "bench",
                ["WeCom__Agent"] = "1",
                ["WeCom__Secret"] = RandomNumberGenerator.GetHexString(16),
            }
        );
        var secretary = (await Provision.SignInAsync(copy, ["m-bench0"]))[0];
        await Summons.OpenAsync(hub.Url, secretary, cancellation);
        await Task.Delay(Watched, cancellation);
        var calls = phones.Calls.Count;
        // The silence counts only if the same hub does ring once it may.
        await RunAsync(plan, target, ["restore", "confirm"], cancellation);
        await Summons.OpenAsync(hub.Url, secretary, cancellation);
        await phones.After(0, cancellation);

        var note =
            $"{source.Product} to {copy.Product}: backup {backup:F1} s, restore {restore:F1} s, {unequal} of {manifest.Tables.Length} counts differ, "
            + $"the audit {(verifies ? "verifies" : "is broken")}, {calls} calls to the simulator before the confirmation";
        say(note);
        return reckoning.Find(
            "R24",
            $"both directions, {plan.Members} clients, {plan.Rate} posts/s",
            null,
            note,
            unequal == 0 && head == entries && head >= promised && verifies && unsent + calls == 0
        );
    }

    /// <summary>Runs a command of the hub; answers its seconds.</summary>
    private static async Task<double> RunAsync(
        FaultPlan plan,
        StorageOptions storage,
        string[] arguments,
        CancellationToken cancellation
    )
    {
        var clock = Stopwatch.StartNew();
        var start = new ProcessStartInfo("dotnet", [plan.Hub, .. arguments, "--data", storage.Data])
        {
            RedirectStandardOutput = true,
            Environment = { ["HUB__Database"] = storage.Postgres },
        };
        TestDate.PassOn(start);
        using var process = Process.Start(start)!;
        await process.StandardOutput.ReadToEndAsync(cancellation);
        await process.WaitForExitAsync(cancellation);
        return process.ExitCode == 0
            ? clock.Elapsed.TotalSeconds
            : throw new InvalidOperationException($"{arguments[0]} ended with {process.ExitCode}.");
    }
}
