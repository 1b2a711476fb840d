namespace Modules.Supervision;

/// <summary>Bulletins that would like to name the member.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class BulletinNoticeSource(BulletinQueries bulletins) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"bulletin_name where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var namings = await bulletins.Namings(request.Member);
        return namings
            .Where(naming => naming.Agreed is null && naming.At > request.Since)
            .Select(static naming => new NoticeView(NoticeKind.Naming, naming.Id, "", naming.NodeName, naming.At)
            {
                Title = naming.Title,
            });
    }
}
