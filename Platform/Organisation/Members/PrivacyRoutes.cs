using Platform.Http;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Who may see a member's membership: the member's own choice.</summary>
[Tags("Members")]
[OpenToUnconfirmed]
public sealed class PrivacyRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/privacy", Read).Shows(Shown.Drafts).GuardsPrivateTexts();
        api.MapLazyPost("/me/privacy", async (SetPrivacy request, HttpContext context, PrivacyService privacy) =>
            Answers.Done(await privacy.Set(context.User.Member(), request))
        );
        api.MapLazyGet("/nodes/{id}/members", Members).Shows(Shown.Roster, MemberActions.Look, "names");
    }

    private static async Task<Answer<PrivacyView>> Read(
        HttpContext context,
        PrivacyService privacy,
        CancellationToken cancellation
    )
    {
        var settings = await privacy.OfAsync(context.User.Member(), cancellation);
        return await privacy.CheckAccount(context.User.Member()) is null
            ? new PrivacyView(settings.Audience, settings.Conflicts)
            : new PrivacyView(settings.Audience, []) { IsFrozen = true };
    }

    /// <summary>
    /// The node's people by name: for its members those who let themselves be seen, for those who keep its files the
    /// whole subtree, on record.
    /// </summary>
    private static async Task<Answer<MemberPageView>> Members(
        string id,
        HttpContext context,
        NodeAccess access,
        MemberQueries members,
        Showing showing,
        TimeProvider clock,
        string? q,
        string? after,
        bool? sharedPhone,
        bool? notJoined,
        CancellationToken cancellation
    )
    {
        if (await access.OpenAsync(id, context.User.Member(), cancellation) is not { } place)
        {
            return CommonRefusals.NotFound;
        }

        var files = DataRights.AuthorizeRolls(place.Actor, place.Node.Path) is null;
        showing.LogAccessTo(files ? [id] : []);

        // People of one branch see each other, whichever 党小组 they are in.
        var isFellow =
            !files
            && place.Node.Kind is NodeKind.Branch or NodeKind.JointBranch
            && TreeRules.IsWithin(place.Actor.Path, place.Node.Path);
        var rows =
            isFellow ? await members.OfBranch(id, Shape.Short(q), after, cancellation)
            : !files ? await members.OfNode(id, Shape.Short(q), after, Paging.Default, cancellation)
            : notJoined == true
                ? await members.NotJoined(
                    place.Node.Path,
                    sharedPhone == true,
                    Shape.Short(q),
                    after,
                    Paging.Default,
                    cancellation
                )
            : sharedPhone == true
                ? await members.SharingPhones(place.Node.Path, Shape.Short(q), after, Paging.Default, cancellation)
            : await members.OfSubtree(place.Node.Path, Shape.Short(q), after, Paging.Default, cancellation);
        // A count under a search or a filter would tell of those who withhold their names.
        var isWholeRoster = files && string.IsNullOrEmpty(q) && sharedPhone != true && notJoined != true;
        rows = files ? await members.WithStanding(rows, clock.Now(), cancellation) : rows;
        return new MemberPageView(
            [.. rows.Select(row => files ? row : row with { Category = null, Relation = null })],
            rows.Count == Paging.Default ? rows[^1].Member : null
        )
        {
            Total =
                isWholeRoster && rows.Count < Paging.Default
                    ? await members.CountBelow(place.Node.Path, cancellation)
                    : null,
        };
    }
}

/// <summary>A page of names; <paramref name="Next"/> is the <c>after</c> of the next page, absent at the end.</summary>
public sealed record MemberPageView(MemberLine[] Lines, string? Next)
{
    /// <summary>On the last page of a whole roster: all its people, with those who withhold their names.</summary>
    public int? Total { get; init; }
}

/// <summary>What the member has chosen.</summary>
public sealed record PrivacyView(Audience Audience, string[] Conflicts)
{
    /// <summary>The choice is older than this unconfirmed account's code: it can't be changed, and the names are left out.</summary>
    public bool? IsFrozen { get; init; }
}
