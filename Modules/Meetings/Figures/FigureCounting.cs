namespace Modules.Meetings;

/// <summary>Stores the figures of gatherings that have ended, or whose attendance has been corrected since they were stored.</summary>
internal sealed class FigureCounting(HubDatabase database, CommandRunner commands) : IFeature, IJob
{
    /// <summary>After an upgrade all past meetings are due. The latest come first, and each has a commit of its own.</summary>
    private const int BatchSize = 200;

    public JobInfo Info { get; } =
        new("count-meetings", "保存已结束会议的人数", "Store the figures of past meetings")
        {
            Every = TimeSpan.FromSeconds(4),
        };

    private static Sql IsDue => $"expected_count is null and state not in ('Planned', 'Open')";

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await database.Query<string>(
            $"select id from gathering where {IsDue} order by opens_at desc limit {BatchSize}",
            cancellation
        );
        foreach (var gathering in due)
        {
            await commands.Run(Count(gathering));
        }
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
