namespace Modules.Meetings;

/// <summary>
/// Stores the figures of gatherings that have ended, or whose attendance has been corrected since they were stored: first
/// each one's totals, and then its turnout by organisation and month.
/// </summary>
public sealed class FigureCounting(HubDatabase database, CommandRunner commands, TurnoutCounting turnouts)
    : IFeature,
        IJob,
        IDisposable
{
    /// <summary>After an upgrade all past meetings are due. The latest come first, and each has a commit of its own.</summary>
    private const int BatchSize = 200;

    /// <summary>Counts in this process take turns. One in another process makes a commit fail, and it is counted again.</summary>
    private readonly SemaphoreSlim _turn = new(1, 1);

    public JobInfo Info { get; } =
        new("count-meetings", "保存已结束会议的人数", "Store the figures of past meetings")
        {
            Patience = TimeSpan.FromHours(1),
        };

    private static Sql IsDue => $"expected_count is null and state not in ('Planned', 'Open')";

    /// <summary>Selects the ids of the gatherings whose stored figures may be out of date.</summary>
    internal static Sql Due =>
        $"select id from gathering where {IsDue} union select gathering from turnout_due where gathering is not null";

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => CountDue(cancellation);

    /// <summary>Returns once the stored figures include everything that was committed before the call.</summary>
    /// <exception cref="DatabaseUnavailableException">Something is due, and the database takes no writes.</exception>
    public async Task CountAll(CancellationToken cancellation)
    {
        if (await CountDue(cancellation) is { } refusal)
        {
            throw new DatabaseUnavailableException($"The figures of past meetings cannot be stored: {refusal.Rule}");
        }
    }

    public void Dispose() => _turn.Dispose();

    private async Task<Refusal?> CountDue(CancellationToken cancellation)
    {
        Sql anythingDue = $"select 1 where {Sql.AnyRow($"gathering where {IsDue}", $"turnout_due")}";
        while (await database.First<int>(anythingDue, cancellation) == 1)
        {
            await _turn.WaitAsync(cancellation);
            try
            {
                var refusal = await CountTotals(cancellation) ?? await turnouts.CountSome(cancellation);
                if (refusal is not null && refusal != CommonRefusals.Overtaken)
                {
                    return refusal;
                }
            }
            finally
            {
                _turn.Release();
            }
        }

        return null;
    }

    private async Task<Refusal?> CountTotals(CancellationToken cancellation)
    {
        var due = await database.Query<string>(
            $"select id from gathering where {IsDue} order by opens_at desc limit {BatchSize}",
            cancellation
        );
        foreach (var gathering in due)
        {
            if (await commands.Run(Count(gathering)) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    private static Changes Count(string gathering) =>
        new Changes()
            // Locks the row first, so that the count sees every correction that holds the lock now.
            .May($"update gathering set expected_count = null where id = {gathering}")
            .May(
                $"""
                update gathering as g set expected_count = {FigureQueries.CountExpected},
                    present_count = {FigureQueries.CountPresent}, excused_count = {FigureQueries.CountExcused},
                    eligible_count = {FigureQueries.CountEligible}
                where id = {gathering} and {IsDue}
                """
            );
}
