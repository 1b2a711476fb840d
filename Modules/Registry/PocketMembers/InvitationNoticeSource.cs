namespace Modules.Registry;

/// <summary>An unanswered invitation to transfer in.</summary>
internal sealed class InvitationNoticeSource(Invitations invitations) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"outreach where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var invitation =
            request.Actor.Relation == Relation.Registered
                ? null
                : await invitations.Open(request.Member, request.Now, cancellation);
        return invitation is { Answer: null } && invitation.At > request.Since
            ?
            [
                new NoticeView(NoticeKind.TransferInvitation, invitation.Transfer, "", "", invitation.At)
                {
                    Title = invitation.TargetName,
                },
            ]
            : [];
    }
}
