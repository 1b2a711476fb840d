using System.CommandLine;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;

namespace Silo.Commands;

/// <summary>
/// <c>retention</c> lists what the hub will not delete unasked; <c>retention confirm</c> lets it go.
/// </summary>
internal static class RetentionCommand
{
    public static Command Create()
    {
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var command = new Command(
            "retention",
            "list the data that is older than the retention rules, or is far more than usually goes"
        )
        {
            data,
            database,
            Confirm(),
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                await using var open = await HubDatabase.OpenAsIsAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    cancellation
                );
                await ShowAllAsync(open, Console.Out);
            }
        );
        return command;
    }

    public static async Task ShowAsync(HeldData[] held, TextWriter output)
    {
        await output.WriteLineAsync(
            held is []
                ? "retention: no older data waits for a confirmation"
                : "retention: this is older than its rule, and is kept until you confirm in /admin or with: hub retention confirm KIND COUNT"
        );
        foreach (var (kind, kept, count, due) in held)
        {
            var after =
                $"after {kept.Count} {kept.Unit.ToString().ToLowerInvariant().TrimEnd(kept.Count == 1 ? 's' : ' ')}";
            var what = kind switch
            {
                DataKind.RoomMedia => $"files (pictures and recordings), deleted {after}",
                DataKind.Attendance => $"times of coming and going, reduced to totals {after}",
                _ => $"messages, erased with their pictures and recordings {after}, in a 生活会 30 days after signing",
            };
            await output.WriteLineAsync($"  {kind}: {count} {what}; {due} have expired");
        }
    }

    private static async Task ShowAllAsync(HubDatabase database, TextWriter output)
    {
        var now = ProcessClock.Current.GetUtcNow();
        var older = await new RetentionHolds(database).Read(now);
        var unusual = (await new HeldDeletions(database).Troubles(now, default)).ToList();
        if (older.Length > 0 || unusual.Count == 0)
        {
            await ShowAsync(older, output);
        }

        foreach (var trouble in unusual)
        {
            await output.WriteLineAsync($"held: {trouble.En}");
        }
    }

    private static Command Confirm()
    {
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var kind = new Argument<DataKind>("KIND") { Description = "such as RoomMedia, as hub retention shows it" };
        var count = new Argument<long>("COUNT") { Description = "its amount, as hub retention shows it" };
        var command = new Command("confirm", "let a rule delete older data too; also while a hub runs")
        {
            kind,
            count,
            data,
            database,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                await using var open = await HubDatabase.OpenAsIsAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    cancellation
                );
                if (await open.IsBehindAsync(cancellation))
                {
                    throw new CommandException(
                        ExitCode.BadOption,
                        "the database is not upgraded yet; first run: hub upgrade"
                    );
                }

                var (holds, now) = (new RetentionHolds(open), ProcessClock.Current.GetUtcNow());
                if (
                    await holds.Confirm(
                        "hub",
                        new ConfirmRetention(parsed.GetValue(kind), parsed.GetValue(count)),
                        now
                    ) is
                    { } refusal
                )
                {
                    throw new CommandException(ExitCode.BadOption, refusal.En);
                }

                await ShowAllAsync(open, Console.Out);
            }
        );
        return command;
    }
}
