using Grains.Clock;
using Grains.Time;
using Microsoft.Extensions.Logging;
using Storage;

namespace Grains.Cases;

/// <summary>
/// Ends pauses, sends late cases up and closes silent ones. What is due stands in the rows, so a hub that was off catches up when it
/// starts, and the version of a case lets each clock act once.
/// </summary>
public sealed partial class CaseClock(CommandRunner commands, HubDatabase database, CaseStore store, TimeProvider clock, ILogger<CaseClock> log) : IFeature, IDueSource
{
    /// <summary>Cases in one commit: on SQLite a message waits for it.</summary>
    private const int Some = 200;

    private Task _running = Task.CompletedTask;

    public Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        if (_running.IsCompleted)
        {
            if (_running.Exception is { } fault)
            {
                LogFailed(fault);
            }

            _running = Task.Run(CatchUp, CancellationToken.None);
        }

        return Task.CompletedTask;
    }

    /// <summary>Does everything that is due. Where a commit is refused, the rest is still due at the next turn.</summary>
    public async Task CatchUp()
    {
        while (await Next())
        {
        }
    }

    private async Task<bool> Next()
    {
        var now = clock.Now();
        if (await database.Query<string>($"select id from case_file where wakes_at <= {now} order by wakes_at limit {Some}") is not [_, ..] due)
        {
            return false;
        }

        var (files, own) = (await store.Read(CaseCaller.Hub, [.. due], now, threads: true, default), new Changes());
        foreach (var file in files)
        {
            while (file.Tick() is { } step)
            {
                own = own.Then(await store[file.Row.Kind].After(step, file));
            }
        }

        return await commands.Run(CaseNews.Commit(files).Then(own)) is null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The clocks of cases could not act; they try again")]
    private partial void LogFailed(Exception fault);
}
