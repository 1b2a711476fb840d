using Platform.Storage.Queries;

namespace Modules.Cases;

/// <summary>
/// Reminds both sides of each date of their agreement, on the morning before. The reminder is a line of the thread, so
/// it reaches a side by code too.
/// </summary>
internal sealed class AgreementReminders(CommandRunner commands, HubDatabase database, CaseService cases)
    : IFeature,
        IJob
{
    internal static readonly TimeOnly Hour = new(9, 0);

    public JobInfo Info { get; } =
        new("agreement-reminders", "提醒履行调解协议", "Send reminders for mediation agreements");

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await database.Query<(string, int, int, string, string)>(
            $"""
            select file, version, nth, day, what from mediation_date where reminds_at <= {now}
                order by reminds_at, nth limit {Paging.Default}
            """,
            cancellation
        );
        await JobTurn.Each(due, async row =>
        {
            var (id, version, nth, day, what) = row;
            await commands.Run(await cases.Change(CaseCaller.Hub, id, now, file =>
                {
                    file.Note("reminder", Readers.All, $"{day}\n{what}");
                    return Task.FromResult(
                        new Changes().Must(
                            $"""
                            update mediation_date set reminds_at = null where file = {id} and version = {version}
                                and nth = {nth} and reminds_at is not null
                            """
                        )
                    );
                }));
        });
    }
}
