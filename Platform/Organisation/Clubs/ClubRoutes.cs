using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Clubs that branches have taken on. <c>{id}</c> of the reading is a branch or a club, of the commands a branch.
/// </summary>
[Tags("Clubs")]
[OpenToUnconfirmed]
public sealed class ClubRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/clubs", Read);
        api.MapLazyPost("/nodes/{id}/clubs", async (string id, LinkClub request, Acting acting, ClubService clubs) =>
            Answers.Done(await clubs.Link(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/clubs/end",
            async (string id, UnlinkClub request, Acting acting, ClubService clubs) =>
                Answers.Done(await clubs.Unlink(acting, id, request))
        );
    }

    private static async Task<Answer<ClubLinksView>> Read(
        string id,
        HttpContext context,
        Acting acting,
        NodeAccess nodes,
        ClubService clubs,
        IGatheringHistory history,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        // What a club is called and which branches it counts for may be known to any member, as its page may.
        if (await clubs.IsClub(id, cancellation))
        {
            var branches = await clubs.Branches(id, cancellation);
            return Answers.Ok(
                new ClubLinksView(
                    [],
                    [
                        .. branches.Select(b => new ClubBranchView(
                            b.Id,
                            b.Name,
                            b.Since,
                            ClubService.Leads(acting, id) || TreeRules.AuthorizeBelow(acting, b.Path) is null
                        )),
                    ],
                    false,
                    null
                )
            );
        }

        if (await nodes.OpenAsync(id, context.User.Member(), cancellation) is not { } place)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        var calendar = new HubCalendar();
        var year = calendar.DateOf(clock.GetUtcNow()).Year;
        var since = new DateTimeOffset(year, 1, 1, 0, 0, 0, calendar.Offset);
        var (own, byClubs) = await history.Activity(id, place.Node.Path, since, cancellation);
        return Answers.Ok(
            new ClubLinksView(
                await history.Clubs(id, since, cancellation),
                [],
                TreeRules.AuthorizeBelow(place.Actor, place.Node.Path) is null,
                new ActivityView(year, own, byClubs)
            )
        );
    }
}

/// <summary>Links of a branch or of a club, as the caller may see them: no member.</summary>
/// <param name="Clubs">Of a branch; empty for a club.</param>
/// <param name="Branches">Of a club; empty for a branch.</param>
/// <param name="MayLink">The caller may take clubs on for this branch.</param>
/// <param name="Activity">Of a branch: what counts as its activity this year.</param>
public sealed record ClubLinksView(
    IReadOnlyList<LinkedClub> Clubs,
    ClubBranchView[] Branches,
    bool MayLink,
    ActivityView? Activity
);

/// <summary><paramref name="MayEnd"/>: the caller may end the link.</summary>
public sealed record ClubBranchView(string Id, string Name, long Since, bool MayEnd);

/// <summary>Gatherings that were opened this year: the branch's <paramref name="Own"/> and those of its clubs. The sum is the branch's activity.</summary>
public sealed record ActivityView(int Year, int Own, int ByClubs);
