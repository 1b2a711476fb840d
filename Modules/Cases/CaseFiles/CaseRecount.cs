namespace Modules.Cases;

/// <summary>Counts again the deadlines of the open cases that run over a holiday.</summary>
internal sealed class CaseRecount(
    CommandRunner commands,
    HubDatabase database,
    CaseStore store,
    CaseLimits limits,
    WorkingDays days,
    TimeProvider clock
) : IFeature
{
    private const int Some = 200;

    public async Task Run()
    {
        var open = await database.Query<(string Id, long Filed, long Due, long? Wakes, long? Part)>(
            $"""
            select c.id, c.filed_at, c.due_at, c.wakes_at, (select max(p.due_at) from case_party p where p.file = c.id)
            from case_file c where c.closed_at is null order by c.id
            """
        );
        var touched = open.Where(it =>
            days.HasHoliday(it.Filed.Moment(), new[] { it.Due, it.Wakes ?? 0, it.Part ?? 0 }.Max().Moment())
        );
        foreach (var some in touched.Chunk(Some))
        {
            var (wakes, changes) = (some.ToDictionary(static it => it.Id, static it => it.Wakes), new Changes());
            foreach (var file in await store.Read(CaseCaller.Hub, [.. wakes.Keys], clock.Now(), threads: true, default))
            {
                file.Recount(file.Parties.Any(static it => it.IsAwaited) ? (await PartLimit(file.Row)).Count : 0);
                if (
                    file.Row != file.Stored.Row
                    || file.Parties.Except(file.Stored.Parties).Any()
                    || file.WakesAt?.Ms() > wakes[file.Id]
                )
                {
                    changes.Then(CaseStore.Write(file));
                }
            }

            if (changes.Writes.Count > 0 && await commands.Run(changes) is { } refusal)
            {
                throw new InvalidOperationException($"Deadlines of cases could not be moved: {refusal.Rule}");
            }
        }
    }

    private async Task<Limit> PartLimit(CaseRow row) =>
        row.Kind switch
        {
            CaseKind.Appeal => AppealKind.FirstSteps,
            CaseKind.Mediation => MediationService.ToJoin,
            CaseKind.Joint => JointCases.ToAnswer,
            _ => await limits.Get(CaseLimit.ServicePart, row.FiledAt),
        };
}
