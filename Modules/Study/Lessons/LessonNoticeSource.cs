namespace Modules.Study;

/// <summary>The member's lessons that won or were withdrawn.</summary>
[PartOf(OptionalPart.Study)]
internal sealed class LessonNoticeSource(LessonQueries lessons) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"lesson where member = {request.Member}", $"study_item where member = {request.Member}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var won = await lessons.WonBy(request.Member, request.Since, cancellation);
        var withdrawn = await lessons.WithdrawnFrom(request.Member, request.Since, cancellation);
        return
        [
            .. won.DistinctBy(static award => award.Lesson)
                .Select(static award => new NoticeView(
                    NoticeKind.BestLesson,
                    award.Lesson,
                    award.Node,
                    award.NodeName,
                    award.At
                )
                {
                    Title = award.Title,
                }),
            .. withdrawn.Select(static lesson => new NoticeView(
                NoticeKind.LessonWithdrawn,
                lesson.Id,
                "",
                "",
                lesson.WithdrawnAt!.Value
            )
            {
                Title = lesson.Title,
            }),
        ];
    }
}
