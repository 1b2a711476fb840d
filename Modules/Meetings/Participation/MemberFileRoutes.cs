using Platform.Notifications;

namespace Modules.Meetings;

/// <summary>A member's file, the same for the member and for those who keep it.</summary>
[Tags("Participation")]
[OpenToUnconfirmed]
internal sealed class MemberFileRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/file", (int? year, Acting acting, MemberFiles files, CancellationToken cancellation) =>
                files.Read(acting, acting.Actor.Member, year, cancellation)
            )
            .Shows(Shown.Roster);
        api.MapLazyGet(
                "/members/{id}/file",
                (string id, int? year, Acting acting, MemberFiles files, CancellationToken cancellation) =>
                    files.Read(acting, id, year, cancellation)
            )
            .Shows(Shown.Roster, MemberActions.Look, "file");
    }
}

/// <summary>Who a member is, how they are reached, and which of the year's meetings they came to.</summary>
/// <param name="Number">登记号码, for its owner only.</param>
/// <param name="Ways">How messages reach the member while no page is open.</param>
/// <param name="Meetings">The latest first.</param>
internal sealed record MemberFileView(
    MemberLine Person,
    string? Phone,
    DateOnly? JoinedOn,
    string? Department,
    string? Number,
    DeliveryChannel[] Ways,
    int Year,
    MarkedMeeting[] Meetings
)
{
    /// <summary>Of somebody in a group: the id of the group's branch.</summary>
    public string? Branch { get; init; }

    /// <summary>The day of coming to the branch in which they were entered, where it is known.</summary>
    public DateOnly? ArrivedOn { get; init; }

    /// <summary>转正日期, where the roster gives it.</summary>
    public DateOnly? ConfirmedOn { get; init; }

    /// <summary>The meetings that expected the member, and of which only counts are known.</summary>
    public YearMeeting[]? Unrecorded { get; init; }
}

internal sealed class MemberFiles(
    IOrganisationStore organisation,
    MemberQueries members,
    Identities identities,
    InboxService inbox,
    TreePast past,
    YearAttendance attendance,
    NameRule names,
    Showing showing,
    TimeProvider clock
) : IWebFeature
{
    public async Task<Answer<MemberFileView>> Read(
        Actor actor,
        string id,
        int? askedYear,
        CancellationToken cancellation
    )
    {
        var isOwn = actor.Member == id;
        if (
            await members.Profile(id, cancellation) is not { } profile
            || await organisation.Node(profile.Node, cancellation) is not { } home
            || (!isOwn && !await Keeps(actor, profile))
        )
        {
            return CommonRefusals.NotFound;
        }

        if (attendance.Year(askedYear) is not { } year)
        {
            return CommonRefusals.Invalid;
        }

        showing.LogAccessTo(isOwn ? [] : [id]);

        var line = new MemberLine(id, profile.Name, profile.Category, profile.Relation, home.Id, home.Name, home.Path);
        var accounts = (await inbox.Phone(id, [], cancellation)).Accounts;
        var days = await past.DaysOf(id, cancellation);
        return new MemberFileView(
            (await members.WithStanding([line], clock.Now(), cancellation))[0],
            profile.Phone,
            profile.JoinedOn,
            await identities.DepartmentOf(id, cancellation),
            isOwn ? profile.Number : null,
            [.. accounts.Where(static it => !it.Silent).Select(static it => it.Channel)],
            year.First.Year,
            [.. (await attendance.Marks(home, [id], year, cancellation))[id].Reverse()]
        )
        {
            Branch = home.Kind == NodeKind.Group ? home.Parent : null,
            ArrivedOn = days.Arrived,
            ConfirmedOn = days.Confirmed,
            Unrecorded = await attendance.Unrecorded(home, id, year, cancellation) is [_, ..] some ? some : null,
        };
    }

    private async Task<bool> Keeps(Actor actor, Profile member) =>
        DataRights.AuthorizeRolls(actor, member.Path) is null && await names.Shows(actor, member.Id);
}
