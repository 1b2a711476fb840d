namespace Modules.Services;

/// <summary>
/// Asks for progress, and frees what has none. Each step is a change of the project's version, so it happens once.
/// </summary>
[PartOf(OptionalPart.Activities)]
internal sealed class ProjectClock(
    CommandRunner commands,
    HubDatabase database,
    ProjectQueries projects,
    ActivityNotices notices,
    WorkingDays workingDays
) : IFeature, IJob
{
    private const int QuietDays = 10;
    private const int GraceDays = 5;
    private static readonly TimeSpan Night = TimeSpan.FromHours(7);

    public JobInfo Info { get; } = new("projects", "催报项目进展", "Ask for project progress");

    public async Task RecountDeadlines()
    {
        Sql last = $"(select max(e.at) from project_entry e where e.project = project.id)";
        Sql requested = $"{last} - case when step is null then {(long)Night.TotalMilliseconds} else 0 end";
        await new StoredDeadline($"project", $"due_at", last, $"state = 'Running' and step is null").Recount(
            database,
            workingDays,
            QuietDays
        );
        await new StoredDeadline($"project", $"due_at", requested, $"state = 'Asked'").Recount(
            database,
            workingDays,
            GraceDays
        );
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await projects.Read($"p.due_at <= {now}");
        await JobTurn.Each(due, async row =>
        {
            // The days count from the asking, however late that is. Asked in the night after the tenth day, the unit has all of the next one.
            var requested = row.Step is null && now - row.DueAt < Night ? row.DueAt!.Value.AddMilliseconds(-1) : now;
            await commands.Run(
                row.State == ProjectState.Running
                    ? row.Becomes(
                            ProjectState.Asked,
                            ProjectEntryKind.Asked,
                            "",
                            now,
                            workingDays.EndOf(requested, GraceDays),
                            row.Step
                        )
                        .Then(await Notify(row, ActivityNews.ProgressAsked, now))
                : row.Step is not null
                    ? row.Becomes(ProjectState.Overdue, ProjectEntryKind.Overdue, "", now, step: row.Step)
                        .NotifyWorklist(row.Node)
                : row.Becomes(ProjectState.Free, ProjectEntryKind.Freed, "", now)
                    .Then(await Notify(row, ActivityNews.ProjectFreed, now))
            );
        });
    }

    /// <summary>
    /// The project runs on until it is next asked about: on its first open step after that day, or after ten days of
    /// silence.
    /// </summary>
    internal async Task<Changes> RunOn(
        ProjectRow row,
        ProjectEntryKind kind,
        string text,
        DateOnly after,
        DateTimeOffset now
    )
    {
        var step = await database.First<DateOnly?>(
            $"select day from project_step where project = {row.Id} and day > {after} and reported = 0 order by day limit 1"
        );
        return row.Becomes(
            ProjectState.Running,
            kind,
            text,
            now,
            step is { } day ? workingDays.Calendar.At(day, TimeOnly.MinValue)
                : row.IsLong ? null
                : workingDays.EndOf(now, QuietDays),
            step
        );
    }

    internal Task<Changes> Notify(ProjectRow row, ActivityNews news, DateTimeOffset now, string why = "") =>
        notices.Send(
            new ActivityNotice(news, row.Id, row.Title, why, now),
            Hosts.Officers($"{(news == ActivityNews.ProjectReturned ? row.Node : row.Unit ?? "")}")
        );
}
