namespace Modules.Supervision;

/// <summary>Tells a member that they are listed as absent for a long time.</summary>
internal sealed class UnseenNoticeSource(UnseenQueries unseen) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"unseen where member = {request.Member} and line_at <= {request.Now}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var line = await unseen.One(request.Member, request.Now);
        return line is null
            ? []
            : [new NoticeView(NoticeKind.Unseen, line.Node, line.Node, line.NodeName, line.LineAt)];
    }
}
