using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>How long somebody read and listened on a day, in seconds.</summary>
[method: ExplicitConstructor]
internal sealed record ReadingDay(DateOnly Day, long Read, long Heard);

/// <param name="Item">Absent where it was cleared.</param>
[method: ExplicitConstructor]
internal sealed record ReadingLine(DateOnly Day, string? Item, string? Title, long Read, long Heard);

/// <summary>What only the reader sees.</summary>
/// <param name="Goal">Minutes a week; 0: none, as long as the reader sets none.</param>
/// <param name="Week">Seconds since Monday.</param>
/// <param name="Days">The last four weeks, the latest first.</param>
/// <param name="Lines">What it was, the latest first.</param>
/// <param name="Reminder">The minute of the day at which the reader is reminded; absent: never.</param>
internal sealed record ReadingView(
    int Goal,
    long Week,
    IReadOnlyList<ReadingDay> Days,
    IReadOnlyList<ReadingLine> Lines,
    int? Reminder
);

/// <summary>A goal of the reader's own; 0 takes it away.</summary>
internal sealed record SetGoal(int Minutes);

/// <summary>A member's reading time, which nobody else is shown and which is filed nowhere.</summary>
internal sealed class OwnReading(
    CommandRunner commands,
    HubDatabase database,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public const int MaxGoal = 600;
    internal const string Goal = "Goal";
    private const int DaysShown = 28;

    public async Task<ReadingView> Get(string member, CancellationToken cancellation = default)
    {
        await grains.GetGrain<IReadingGrain>(member).StoreTotals();
        var today = calendar.DateOf(clock.GetUtcNow());
        var (since, monday) = (today.AddDays(1 - DaysShown), StudyRules.MondayOf(today));
        var goal = await database.First<string>(
            $"select value from study_choice where member = {member} and kind = {Goal}",
            cancellation
        );
        var days = await database.Query<ReadingDay>(
            $"""
            select day, cast(sum(read_ms) / 1000 as bigint) as read, cast(sum(heard_ms) / 1000 as bigint) as heard
            from reading where member = {member} and day >= {since} group by day order by day desc
            """,
            cancellation
        );
        var lines = await database.Query<ReadingLine>(
            $"""
            select r.day, r.item, coalesce(t.title, (select l.title from lesson l where l.id = r.item
                and l.withdrawn_at is null)) as title, r.read_ms / 1000 as read, r.heard_ms / 1000 as heard
            from reading r left join study_item i on i.id = r.item left join study_text t on t.item = i.id
                and t.version = i.version
            where r.member = {member} and r.day >= {since} order by r.day desc, r.nth desc limit {Paging.Max}
            """,
            cancellation
        );
        var reminder = await database.First<long?>(
            $"select minute from reading_reminder where member = {member}",
            cancellation
        );
        return new ReadingView(
            goal is null ? 0 : int.Parse(goal, null),
            days.Where(day => day.Day >= monday).Sum(static day => day.Read + day.Heard),
            days,
            lines,
            (int?)reminder
        );
    }

    public async Task<Refusal?> Aim(string member, SetGoal request)
    {
        if (request.Minutes is < 0 or > MaxGoal)
        {
            return CommonRefusals.Invalid;
        }

        var changes = new Changes().May($"delete from study_choice where member = {member} and kind = {Goal}");
        return await commands.Run(
            request.Minutes == 0
                ? changes
                : changes.Must(
                    $"insert into study_choice (member, kind, value) values ({member}, {Goal}, {$"{request.Minutes}"})"
                ),
            member
        );
    }
}
