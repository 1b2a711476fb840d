namespace Modules.Study;

/// <summary>
/// Chooses each committee's 精品党课 when a month ends. A sharer counts in the month in which they first became one, so a
/// lesson from the 31st has its chance in the next month, and the same people cannot make a lesson win twice.
/// </summary>
[PartOf(OptionalPart.Study)]
internal sealed class BestLessons(
    CommandRunner commands,
    HubDatabase database,
    LessonQueries lessons,
    LessonService service,
    Shelves shelves,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    private readonly BadItems _bad = new(clock);

    public JobInfo Info { get; } =
        new("best-lessons", "评选每月精品党课", "Choose the best lessons of the month")
        {
            Patience = TimeSpan.FromHours(1),
            RetriesWithin = BadItems.RetriedWithin,
        };

    /// <summary>
    /// Chooses for every month that is over. After a failure the next turn goes on with the committees that are
    /// missing.
    /// </summary>
    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var running = Month.From(calendar.DateOf(now));
        var month = Month
            .Parse(await database.First<string>($"select max(month) from lesson_month", cancellation))
            ?.Add(1)
            ?? running.Add(-1);
        for (var isComplete = true; month.First < running.First; month = month.Add(1))
        {
            // The stored month never passes one that is incomplete.
            isComplete &= await _bad.Try(month.Text, () => Choose(month, now));
            if (isComplete)
            {
                await commands.Run(
                    new Changes().May($"insert into lesson_month (month) values ({month.Text}) on conflict do nothing")
                );
            }
        }
    }

    private async Task Choose(Month month, DateTimeOffset now)
    {
        var candidates = new List<(string Committee, LessonTally Tally)>();
        foreach (var tally in await Tallies(month))
        {
            var lesson = (await lessons.Get(tally.Lesson))!;
            var above = await shelves.Line(lesson.Node, lesson.Path);
            candidates.AddRange(
                (
                    await database.Query<string>(
                        $"""
                        select n.id from node n where n.id in {above} and n.kind = {NodeKind.Committee}
                            and n.dissolved_at is null
                            and not exists (select 1 from lesson_best b where b.node = n.id and b.month = {month.Text})
                        """
                    )
                ).Select(committee => (committee, tally))
            );
        }

        var isStored = true;
        var isChosen = await JobTurn.Each(
            candidates.GroupBy(static it => it.Committee, static it => it.Tally),
            async committee =>
            {
                if (LessonRules.Best(committee) is { } best)
                {
                    var award = await Award(committee.Key, month, (await lessons.Get(best.Lesson))!, now);
                    isStored &= await commands.Run(award) is null;
                }
            }
        );
        if (!isChosen || !isStored)
        {
            throw new InvalidOperationException("Some committees still lack their best lesson.");
        }
    }

    private Task<IReadOnlyList<LessonTally>> Tallies(Month month) =>
        database.Query<LessonTally>(
            $"""
            select l.id as lesson, count(*) as sharers, max(s.sharer_at) as reached_at, l.at as uploaded_at
                from {LessonQueries.Tables} join lesson_listener s on s.lesson = l.id
            where s.sharer_at is not null and s.first_at >= {calendar.At(month.First, TimeOnly.MinValue)}
                and s.first_at < {calendar.At(month.Add(1).First, TimeOnly.MinValue)}
                and {LessonQueries.NotWithdrawn}
            group by l.id, l.at having count(*) >= {LessonRules.MinSharers}
            """
        );

    // Winning does not replace the review: it puts the lesson on the committee's desk.
    private async Task<Changes> Award(string committee, Month month, Lesson lesson, DateTimeOffset now)
    {
        var changes = (await service.Offer(lesson.Id, committee, now)).Must(
            $"insert into lesson_best (node, month, lesson, at) values ({committee}, {month.Text}, {lesson.Id}, {now})"
        );
        foreach (var author in new[] { lesson.Member, lesson.TextMember }.OfType<string>())
        {
            changes.May(new Notification(author, Urgency.Soon, now).Line).Push(author, LessonRules.Notice, lesson.Id);
        }

        return changes;
    }
}
