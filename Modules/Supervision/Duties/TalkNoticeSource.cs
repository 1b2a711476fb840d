namespace Modules.Supervision;

/// <summary>Talks with the member that an officer has recorded.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class TalkNoticeSource(PersonalDuties duties) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"talk where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var talks = await duties.Talks(request.Member, cancellation);
        return talks
            .Where(talk => talk is { Entered: false, Denied: false } && talk.At > request.Since)
            .Select(static talk => new NoticeView(NoticeKind.Talk, talk.Id, "", "", talk.At) { Name = talk.With });
    }
}
