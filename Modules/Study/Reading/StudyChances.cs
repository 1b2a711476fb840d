namespace Modules.Study;

/// <summary>The points that recent items, the day's quiz and the lessons still offer.</summary>
internal sealed class StudyChances(
    HubDatabase database,
    Readership readers,
    Quiz quiz,
    LessonQueries lessons,
    IGrainFactory grains
) : IFeature, IPointChances
{
    public async Task<IReadOnlyList<PointChance>> Today(Actor actor, DateOnly today, CancellationToken cancellation)
    {
        var chances = new List<PointChance>
        {
            new(PointRules.Quiz, await quiz.PointsInReach(actor, today, cancellation)),
        };
        var items = await readers.OnOffer(actor, cancellation);
        await grains.GetGrain<IReadingGrain>(actor.Member).StoreTotals();
        var read = await database.Query<string>(
            $"""
            select coalesce(item, cleared_item, '') from reading
            where member = {actor.Member} and day = {today} and read_ms >= {(long)
                ReadingState.MinRead.TotalMilliseconds}
            """,
            cancellation
        );
        var unread = items.FindAll(it => !read.Contains(it.Id));
        var next = unread.Concat(items).FirstOrDefault();
        if (next is not null)
        {
            chances.Add(new(PointRules.Read, unread.Count, next.Id, next.Title));
            chances.Add(new(PointRules.Reading, null, next.Id, next.Title));
            chances.Add(new(PointRules.Reflection, null, next.Id, next.Title));
        }

        // Not every browser can read an item aloud, so only a lesson is sure to play.
        if ((await lessons.ForMember(actor, null, cancellation)).Items is [var lesson, ..])
        {
            chances.Add(new(PointRules.Listening, null, lesson.Id, lesson.Title));
        }

        return chances;
    }
}
