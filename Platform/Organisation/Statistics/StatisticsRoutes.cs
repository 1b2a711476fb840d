using Platform.Http;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>
/// Figures of a node and its subtree, the names behind them for its officers, and the recount for those of the root.
/// </summary>
[Tags("Statistics")]
[OpenToUnconfirmed]
public sealed class StatisticsRoutes : IRoutes
{
    private const int MaxMonths = 60;
    private const string FileName = "counts";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/counts", Counts);
        api.MapLazyGet("/nodes/{id}/counts/names", Names).Shows(Shown.Roster, CountsActions.Names);
        api.MapLazyGet(
            "/nodes/{id}/counts.csv",
            (string id, string? line, HttpContext context, StatisticsTable table, CancellationToken cancellation) =>
                table.ExportAsync(ExportFile.Csv(FileName), id, line, context, cancellation)
        );
        api.MapLazyGet(
            "/nodes/{id}/counts.xlsx",
            (string id, string? line, HttpContext context, StatisticsTable table, CancellationToken cancellation) =>
                table.ExportAsync(ExportFile.Xlsx(FileName), id, line, context, cancellation)
        );
        api.MapLazyGet("/nodes/{id}/coverage", Coverage);
        api.MapLazyGet("/nodes/{id}/growth", Growth);
        api.MapLazyPost("/counts/recount", Recount);
        api.MapLazyGet("/counts/recount", Recounted);
    }

    /// <summary>The line asked for, territorial where none is; null where there is no such line.</summary>
    internal static Line? LineOf(string? line) =>
        line switch
        {
            null or "" or "territorial" => Line.Territorial,
            "sector" => Line.Sector,
            _ => null,
        };

    private static async Task<Answer<NodeFigures>> Counts(
        string id,
        string? line,
        HttpContext context,
        StatisticsAccess access,
        StatisticsService statistics,
        CancellationToken cancellation
    ) =>
        LineOf(line) is not { } requested ? CommonRefusals.Invalid
        : await access.OpenAsync(id, context.User.Member(), requested, cancellation) is { } place
        && await statistics.Figures(place.Actor, place.Node, requested, place.Names, cancellation) is { } figures
            ? figures
        : CommonRefusals.NotFound;

    private static async Task<Answer<PeopleView>> Names(
        string id,
        string? category,
        string? relation,
        string? after,
        HttpContext context,
        StatisticsAccess access,
        StatisticsService statistics,
        Showing showing,
        CancellationToken cancellation
    )
    {
        if (
            !Named(category, out Category wanted)
            || !Named(relation, out Relation where)
            || (!string.IsNullOrEmpty(after) && !Shape.Id(after))
        )
        {
            return CommonRefusals.Invalid;
        }

        if (await access.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is not { } place)
        {
            return CommonRefusals.NotFound;
        }

        if (!place.Names)
        {
            return RightRefusals.OfficerOnly;
        }

        showing.LogAccessTo([id], $"{wanted} {where}");

        var people = await statistics.People(place.Node.Path, wanted, where, after, cancellation);
        return new PeopleView([.. people], people.Count == Paging.Default ? people[^1].Member : null);
    }

    private static async Task<Answer<NodeCoverage>> Coverage(
        string id,
        HttpContext context,
        StatisticsAccess access,
        StatisticsService statistics,
        CancellationToken cancellation
    ) =>
        await access.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is { } place
        && await statistics.Coverage(place.Node, cancellation) is { } coverage
            ? coverage
            : CommonRefusals.NotFound;

    private static async Task<Answer<RosterGrowth>> Growth(
        string id,
        HttpContext context,
        StatisticsAccess access,
        StatisticsService statistics,
        int months = 12,
        CancellationToken cancellation = default
    ) =>
        months is < 1 or > MaxMonths ? CommonRefusals.Invalid
        : await access.OpenAsync(id, context.User.Member(), Line.Territorial, cancellation) is { } place
            ? await statistics.Growth(place.Node, months, cancellation)
        : CommonRefusals.NotFound;

    private static async Task<Answer<RecountState>> Recount(
        HttpContext context,
        OperatorAccess access,
        IGrainFactory grains,
        AccessLog accessLog,
        CancellationToken cancellation
    ) =>
        (
            await access.AuthorizeAsync(context, cancellation)
            ?? await accessLog.NoteAsync(context.User.Member(), CountsActions.Recount, "", "")
        )
            is { } refusal
            ? refusal
            : await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).Recount();

    private static async Task<Answer<RecountState>> Recounted(
        HttpContext context,
        OperatorAccess access,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        await access.AuthorizeAsync(context, cancellation) is { } refusal
            ? refusal
            : await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).GetRecountState() ?? RecountState.None;

    private static bool Named<T>(string? text, out T value)
        where T : struct, Enum
    {
        value = default;
        return text is { Length: > 0 }
            && !char.IsAsciiDigit(text[0])
            && Enum.TryParse(text, ignoreCase: true, out value)
            && Enum.IsDefined(value);
    }
}

/// <summary>People behind one figure, by id, without id and name where these are withheld from the reader; <c>next</c>: what to ask after for the next page.</summary>
public sealed record PeopleView(CountedPerson[] People, string? Next);

/// <summary>
/// A node whose figures are asked for. <paramref name="Names"/>: whether the names behind them may be seen.
/// </summary>
public sealed record StatisticsPlace(NodeRow Node, Actor Actor, bool Officer, bool Names);

/// <summary>
/// Figures of a node are for its members and for the officers of it and above, on either line. Names behind them are for
/// officers inside whose own subtree the node is, and for nobody on the sector line: there it is figures only.
/// </summary>
public sealed class StatisticsAccess(NodeAccess nodes, IOrganisationStore organisation, IGrainFactory grains)
    : IWebFeature
{
    /// <summary>For the figures of a period, which an ended node has too.</summary>
    public async Task<StatisticsPlace?> OpenOnRecordAsync(string node, Actor actor, CancellationToken cancellation) =>
        await nodes.OpenOnRecordAsync(node, actor, cancellation) is { } place
            ? new StatisticsPlace(place.Node, place.Actor, place.Officer, place.Officer)
            : await OpenAsync(node, actor.Member, Line.Sector, cancellation);

    public async Task<StatisticsPlace?> OpenAsync(string node, string member, Line line, CancellationToken cancellation)
    {
        if (await nodes.OpenAsync(node, member, cancellation) is { } place)
        {
            return new StatisticsPlace(place.Node, place.Actor, place.Officer, place.Officer);
        }

        if (
            line != Line.Sector
            || await organisation.Actor(member, cancellation) is not { } actor
            || await organisation.Node(node, cancellation) is not { } row
        )
        {
            return null;
        }

        string[] offices =
        [
            .. actor
                .Offices.Where(office =>
                    !OutsideTree.IsOutside(office.Path) && Rights.AuthorizeOfficer(actor, office.Path) is null
                )
                .Select(static office => office.Node),
        ];
        return
            offices.Length > 0
            && await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).IsBelow(node, offices, Line.Sector)
            ? new StatisticsPlace(row, actor, Officer: true, Names: false)
            : null;
    }
}
