using System.Globalization;
using Platform.Storage.Queries;

namespace Modules.Registry;

/// <summary>Censuses: opened, filled in and decided on by officers, answered by each member for themselves.</summary>
[Tags("Censuses")]
[OpenToUnconfirmed]
internal sealed class CensusRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/censuses",
            async (HttpContext context, CensusService censuses, CancellationToken cancellation) =>
                Answers.Ok(await censuses.Own(context.User.Member(), cancellation))
        );
        api.MapLazyPost("/censuses", Open).Creates();
        api.MapLazyGet("/nodes/{id}/censuses", OfNode);
        api.MapLazyGet("/censuses/{id}", Read);
        api.MapLazyGet("/censuses/{id}/lines", Lines).Shows(Shown.Roster, CensusActions.Look);
        api.MapLazyPost("/censuses/{id}/answer", Answer);
        api.MapLazyPost("/censuses/{id}/close", Close);
        api.MapLazyPost(
            "/censuses/{id}/reopen",
            async (string id, ReopenCensus request, Acting acting, CensusReopening reopening) =>
                Answers.Done(await reopening.Reopen(acting, id, request))
        );
        api.MapLazyPost("/censuses/{id}/apply", Apply);
    }

    private static async Task<Answer<IReadOnlyList<Census>>> OfNode(
        string id,
        Acting acting,
        NodeAccess access,
        CensusService censuses,
        CancellationToken cancellation
    ) =>
        await access.OpenOnRecordAsync(id, acting, cancellation) is not { } place ? CommonRefusals.NotFound
        : place.Officer ? Answers.Ok(await censuses.OfNode(place.Node.Path, cancellation))
        : RightRefusals.OfficerOnly;

    private static async Task<Answer<Census>> Open(
        OpenCensus request,
        HttpContext context,
        NodeAccess access,
        CensusService censuses,
        CancellationToken cancellation
    ) =>
        !Shape.Id(request.Node) ? CommonRefusals.Invalid
        : await access.OpenAsync(request.Node, context.User.Member(), cancellation) is not { } place
            ? CommonRefusals.NotFound
        : await censuses.Open(place.Actor, place.Node, request) is { } refusal ? refusal
        : Answers.Created((await censuses.Find(request.Id, cancellation))!);

    private static async Task<Answer<CensusView>> Read(
        string id,
        string? node,
        Acting acting,
        CensusService censuses,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await censuses.Place(acting, id, node, cancellation) is not { } place)
        {
            return CommonRefusals.NotFound;
        }

        var (cells, parts) = await censuses.Counts(place, cancellation);
        var headcount = cells.Sum(static cell => cell.Count);
        var answered = cells.Where(static cell => cell.Answer is not null).Sum(static cell => cell.Count);
        return new CensusView(
            place.Census,
            place.Node.Id,
            place.Node.Name,
            place.Census.Takes(clock.Now()),
            place.Decides,
            headcount,
            answered,
            headcount - answered,
            cells
                .Where(static cell => cell.Answer is { } answer && answer != cell.Register)
                .Sum(static cell => cell.Count),
            cells,
            parts
        );
    }

    private static async Task<Answer<CensusLinesView>> Lines(
        string id,
        string? node,
        string? list,
        string? after,
        Acting acting,
        CensusService censuses,
        Showing showing,
        CancellationToken cancellation
    )
    {
        CensusList? wanted = list switch
        {
            "unanswered" => CensusList.Unanswered,
            "conflicts" => CensusList.Conflicts,
            "all" or null => CensusList.All,
            _ => null,
        };
        var skip = 0;
        if (
            wanted is not { } requested
            || (
                !string.IsNullOrEmpty(after)
                && !int.TryParse(after, NumberStyles.None, CultureInfo.InvariantCulture, out skip)
            )
        )
        {
            return CommonRefusals.Invalid;
        }

        if (await censuses.Place(acting, id, node, cancellation) is not { } place)
        {
            return CommonRefusals.NotFound;
        }

        showing.LogAccessTo([id], requested.ToString());

        var lines = await showing.Get(await censuses.Lines(place, requested, skip, cancellation));
        return new CensusLinesView(
            [
                .. lines.Select(line =>
                    line.Name.Length == 0 ? line with { Member = CensusService.KeyOf(id, line.Member) } : line
                ),
            ],
            lines.Count == Paging.Default ? (skip + lines.Count).ToString(CultureInfo.InvariantCulture) : null
        );
    }

    private static async Task<Answer<OwnCensus>> Answer(
        string id,
        AnswerCensus request,
        Acting acting,
        CensusService censuses,
        CancellationToken cancellation
    )
    {
        var member = request.Member is null ? acting.Actor.Member : (await censuses.MembersOf(id, [request.Member]))[0];
        // A member learns of the own line only.
        return await censuses.Answer(acting, id, member, request) is { } refusal ? refusal
            : Array.Find(await censuses.Own(member, cancellation), own => own.Census.Id == id) is { } line ? line
            : CensusRefusals.Closed;
    }

    private static async Task<Answer<Census>> Close(
        string id,
        Acting acting,
        CensusService censuses,
        CancellationToken cancellation
    ) =>
        await censuses.Place(acting, id, null, cancellation) is null ? CommonRefusals.NotFound
        : await censuses.Close(acting, id) is { } refusal ? refusal
        : (await censuses.Find(id, cancellation))!;

    private static async Task<Answer<CensusAppliedView>> Apply(
        string id,
        ApplyCensus request,
        Acting acting,
        CensusService censuses,
        CancellationToken cancellation
    )
    {
        if (await censuses.Place(acting, id, null, cancellation) is null)
        {
            return CommonRefusals.NotFound;
        }

        var (refusal, result) = await censuses.Apply(acting, id, request);
        if (refusal is not null)
        {
            return refusal;
        }

        var applied = int.Parse(result, CultureInfo.InvariantCulture);
        return new CensusAppliedView(applied, request.Members!.Distinct(StringComparer.Ordinal).Count() - applied);
    }
}

/// <summary>
/// How far a census is in one subtree: headcount = answered + unanswered, and each is the sum of its cells.
/// <c>conflicts</c>: answers that differ from the register.
/// </summary>
internal sealed record CensusView(
    Census Census,
    string Node,
    string NodeName,
    bool Takes,
    bool MayDecide,
    long Headcount,
    long Answered,
    long Unanswered,
    long Conflicts,
    CensusCell[] Cells,
    CensusPart[] Parts
);

internal sealed record CensusLinesView(CensusLine[] Lines, string? Next);

/// <summary>What was applied, and how many of those chosen had nothing to apply or have left.</summary>
internal sealed record CensusAppliedView(int Applied, int Skipped);
