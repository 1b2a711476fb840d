namespace Platform.Organisation;

/// <summary>Tells a member that their calendar address ends soon, or has ended, until they renew or remove it.</summary>
public sealed class CalendarNoticeSource(CalendarAddresses addresses) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"calendar_address a where a.member = {request.Member} and {CalendarAddresses.Until} <= {request.Now + CalendarAddresses.Warning}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        if (
            await addresses.Get(request.Member, cancellation) is not { Until: var until }
            || until > request.Now + CalendarAddresses.Warning
        )
        {
            return [];
        }

        var hasEnded = until <= request.Now;
        var at = hasEnded ? until : until - CalendarAddresses.Warning;
        return
        [
            new NoticeView(NoticeKind.Calendar, "calendar", request.Actor.Branch.Id, "", at)
            {
                OpensAt = until,
                Variant = hasEnded ? "ended" : "ending",
            },
        ];
    }
}
