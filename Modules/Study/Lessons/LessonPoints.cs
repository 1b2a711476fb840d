using Grains.Members;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>
/// An award is committed with the event that earns it, and stays due until the speaker's ledger has it.
/// </summary>
public sealed class LessonPoints(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    IGrainFactory grains,
    HubCalendar calendar
) : IFeature, IJob
{
    public JobInfo Info { get; } = new("lesson-points", "发放党课积分", "Award points for lessons");

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Settle();

    /// <summary>The ledger gives one award per source group, and the group is the week.</summary>
    internal Task<Changes> Released(Lesson lesson, DateTimeOffset now) =>
        Due(
            new Award(
                lesson.Member,
                PointRules.Lesson,
                $"{StudyRules.MondayOf(calendar.DateOf(now)).Text()}/{lesson.Id}",
                now
            )
        );

    /// <param name="times">
    /// How often this member has become a sharer: a point that was reversed can be earned again.
    /// </param>
    internal Task<Changes> Shared(Lesson lesson, string sharer, long times, bool takenBack, DateTimeOffset now) =>
        Due(new Award(lesson.Member, PointRules.LessonShared, $"{lesson.Id}/{sharer}/{times}", now, takenBack));

    internal async Task Settle()
    {
        var due = await database.Query<Award>(
            $"select member, rule, source, at, reverses from lesson_award order by at, source, reverses limit {Paging.Default}"
        );
        await JobTurn.Each(due, async award =>
        {
            await grains.GetGrain<IMemberGrain>(award.Member).Award([award]);
            Sql same = $"member = {award.Member} and rule = {award.Rule} and source = {award.Source}";
            // A reversal is also done when there never was a point to reverse.
            await commands.Run(
                new Changes().May(
                    $"""
                    delete from lesson_award where {same} and reverses = {award.Reverses} and (
                        exists (select 1 from ledger where {same} and reversal = {award.Reverses})
                        or not exists (select 1 from ledger where {same} union all select 1 from lesson_award
                            where {same} and reverses = 0))
                    """
                )
            );
        });
    }

    private async Task<Changes> Due(Award award) =>
        await organisation.Actor(award.Member, default) is { } speaker
        && Rights.Authorize(speaker.Category, speaker.Relation, Right.EarnPoints) is null
            ? new Changes().Must(
                $"insert into lesson_award (member, rule, source, reverses, at) values ({award.Member}, {award.Rule}, {award.Source}, {award.Reverses}, {award.At})"
            )
            : new Changes();
}
