using System.Globalization;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>
/// Virtual branches and life groups: found, join, leave, lead, supervise. <c>{id}</c> is one of either. What changes
/// anything goes through its grain; what is read comes from the database.
/// </summary>
[Tags("VirtualBranches")]
[OpenToUnconfirmed]
internal sealed class VirtualRoutes : IRoutes
{
    private const int CountiesShown = 20;

    /// <summary>How many lines of a register one page shows.</summary>
    private const int Page = 20;

    public void Map(IEndpointRouteBuilder api)
    {
        // A table that cannot be read stops the start, not a founder.
        api.ServiceProvider.GetRequiredService<CountyTable>();
        api.MapLazyGet(
            "/virtual-branches",
            async (
                Acting acting,
                VirtualQueries queries,
                IOptions<VirtualBranchOptions> options,
                CancellationToken cancellation
            ) =>
                Answers.Ok(
                    new OwnVirtualsView(
                        options.Value.Most,
                        await queries.ListForMember(acting.Actor.Member, cancellation)
                    )
                )
        );
        api.MapLazyPost("/virtual-branches", (FoundVirtual request, Acting acting, VirtualSender sender) =>
                Found(request, acting, sender, OutsideTree.IsVirtualId(request.Id))
            )
            .Creates();
        api.MapLazyPost("/life-groups", (FoundVirtual request, Acting acting, VirtualSender sender) =>
                Found(request, acting, sender, OutsideTree.IsGroupId(request.Id))
            )
            .Creates();
        api.MapLazyGet(
            "/virtual-branches/texts",
            async (Acting acting, VirtualQueries queries, TimeProvider clock, CancellationToken cancellation) =>
                Answers.Ok(await queries.Texts(clock.Now(), acting.Actor.Member, cancellation))
        );
        api.MapLazyPost("/virtual-branches/texts", async (PublishText request, Acting acting, VirtualService service) =>
                await service.Publish(acting, request) is { } refusal
                    ? refusal
                    : Answers.Created(new VirtualDoneView("published"))
            )
            .Creates();
        api.MapLazyGet("/virtual-branches/texts/versions", Versions);
        api.MapLazyGet("/virtual-branches/counties", Counties);
        api.MapLazyGet("/virtual-branches/supervised", Supervised);
        api.MapLazyGet("/virtual-branches/{id}", Read).Shows(Shown.Published);
        api.MapLazyGet("/virtual-branches/{id}/requests", Requests).Shows(Shown.Request, VirtualActions.Requests);
        api.MapLazyGet("/virtual-branches/{id}/members", Members).Shows(Shown.Roster, VirtualActions.Members);
        var one = api.MapGroup("/virtual-branches/{id}");
        one.MapLazyPost("/join", (string id, JoinVirtual request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/take-back", (string id, TakeBackRequest request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/answer", (string id, AnswerRequest request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/leave", (string id, LeaveVirtual request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/sign", (string id, SignTexts request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/settings", (string id, ChangeVirtual request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/offer", (string id, OfferPost request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/accept", (string id, AcceptPost request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/stand", (string id, StandForPost request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/vote", (string id, CastVote request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/county", (string id, MoveCounty request, Acting acting, VirtualSender sender) =>
            Send(id, request, acting, sender)
        );
        one.MapLazyPost("/suspend", (string id, SuperviseVirtual request, Acting acting, VirtualSender sender) =>
            Send(id, request with { To = VirtualState.Suspended }, acting, sender)
        );
        one.MapLazyPost("/resume", (string id, SuperviseVirtual request, Acting acting, VirtualSender sender) =>
            Send(id, request with { To = VirtualState.Active }, acting, sender)
        );
        one.MapLazyPost("/dissolve", (string id, SuperviseVirtual request, Acting acting, VirtualSender sender) =>
            Send(id, request with { To = VirtualState.Dissolved }, acting, sender)
        );
        api.MapLazyGet(
            "/life-groups",
            (string? q, string? after, VirtualQueries queries, CancellationToken cancellation) =>
                Register(NodeKind.LifeGroup, q, null, after, queries, cancellation)
        );
        // For anyone: the caller needs no session, and learns of no member.
        api.MapLazyGet(
                "/register",
                (string? q, string? county, string? after, VirtualQueries queries, CancellationToken cancellation) =>
                    Register(NodeKind.Virtual, q, county, after, queries, cancellation)
            )
            .AllowAnonymous();
    }

    private static async Task<Answer<VirtualDoneView>> Send(
        string id,
        VirtualCommand command,
        Actor actor,
        VirtualSender sender
    )
    {
        var (refusal, result) = OutsideTree.IsId(id)
            ? await sender.Submit(id, actor, command)
            : new(CommonRefusals.NotFound, "");
        return refusal is null ? new VirtualDoneView(result) : refusal;
    }

    private static async Task<Answer<VirtualDoneView>> Found(
        FoundVirtual request,
        Actor actor,
        VirtualSender sender,
        bool hasId
    )
    {
        var (refusal, result) = hasId ? await sender.Submit(request.Id!, actor, request) : new(VirtualRefusals.Id, "");
        return refusal is null ? Answers.Created(new VirtualDoneView(result)) : refusal;
    }

    private static async Task<Answer<TextVersionsView>> Versions(
        Acting acting,
        VirtualQueries queries,
        CancellationToken cancellation
    )
    {
        if (Rights.AuthorizeOperator(acting) is not null)
        {
            return RightRefusals.OperatorOnly;
        }

        var (members, secretaries) = await queries.Signers(cancellation);
        return new TextVersionsView(members, secretaries, await queries.Versions(acting.Actor.Member, cancellation));
    }

    private static async Task<Answer<CountiesView>> Counties(
        HttpContext context,
        CountyTable table,
        VirtualQueries queries,
        string? q,
        CancellationToken cancellation
    )
    {
        if (q?.Length > Shape.MaxId)
        {
            return CommonRefusals.Invalid;
        }

        var key = context.Connection.RemoteIpAddress is { } address ? table.Find(address) : null;
        return new CountiesView(
            key is null ? null : await queries.CountyOf(key, cancellation),
            await queries.Counties(PlainText.Clean(q), CountiesShown, cancellation)
        );
    }

    /// <summary>What the officer's own reach holds; the queue too where the officer moderates at the root.</summary>
    private static async Task<Answer<SupervisedPageView>> Supervised(
        Acting acting,
        VirtualQueries queries,
        string? q,
        string? after,
        bool queue = false,
        CancellationToken cancellation = default
    )
    {
        var path = acting
            .Actor.Offices.Select(static o => o.Path)
            .Where(p => !OutsideTree.IsOutside(p) && Rights.AuthorizeOfficer(acting, p) is null)
            .OrderBy(static p => p.Length)
            .FirstOrDefault();
        if (path is null || q?.Length > Shape.MaxId)
        {
            return path is null ? RightRefusals.OfficerOnly : CommonRefusals.Invalid;
        }

        var (root, word, from) = (
            Rights.AuthorizeOperator(acting) is null,
            PlainText.Clean(q),
            await After(queries, after, cancellation)
        );
        var rows =
            !queue ? await queries.ListInCounty(path, word, from, Page, cancellation)
            : root ? await queries.ListWithoutCounty(word, from, Page, cancellation)
            : [];
        return new SupervisedPageView(root, rows, rows.Count == Page ? rows[^1].Id : null);
    }

    private static async Task<Answer<VirtualView>> Read(
        string id,
        Acting acting,
        VirtualQueries queries,
        IOrganisationStore organisation,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await Open(id, queries, cancellation) is not { } row)
        {
            return CommonRefusals.NotFound;
        }

        var actor = acting.Actor;
        var (leads, inCharge) = (row.Secretary == actor.Member, row.IsSupervisedBy(actor));
        if (leads && clock.Now() - row.SeenAt >= VirtualBranchLimits.SeenEvery)
        {
            await grains.GetGrain<IVirtualBranchGrain>(id).RecordVisit(actor);
        }

        var place = await queries.GetStatus(id, actor.Member, cancellation);
        var inside = place.Member || inCharge;
        string?[] shown = inside ? [row.Secretary, leads ? row.Heir : null, .. row.Election?.Candidates ?? []] : [];
        var names = await queries.Names([.. shown.OfType<string>()], cancellation);
        string? NameOf(string? member) => member is null ? null : names.GetValueOrDefault(member);
        var county =
            row.CountyPath is null || row.County is null ? null : await organisation.Node(row.County, cancellation);
        var mustSign = actor.Memberships.Any(m => m.Node == id && m.Terms.HasFlag(MembershipTerms.MustSign));
        return new VirtualView(
            id,
            row.Kind,
            row.Name,
            row.Topic,
            row.About,
            county is null ? null : new County(county.Id, county.Name, null),
            row.FoundedAt.ToUnixTimeMilliseconds(),
            row.State,
            inside ? row.Reason : null,
            SizeBand.Get(row.Members),
            row.OpenJoining,
            row.MemberSummons,
            new VirtualMineView(
                place.Member,
                place.Requested,
                leads,
                inCharge,
                row.Heir == actor.Member && place.Member,
                mustSign,
                Rights.AuthorizeSummon(actor, row.Path) is null,
                place.Rules,
                place.Pledge
            ),
            inside ? row.Members : null,
            leads ? await queries.RequestCount(id, cancellation) : null,
            NameOf(row.Secretary),
            leads ? NameOf(row.Heir) : null,
            inside ? row.SeenAt.ToUnixTimeMilliseconds() : null,
            place.Member && row.Election is { } election
                ? new ElectionView(
                    election.Cause,
                    election.OpenedAt.ToUnixTimeMilliseconds(),
                    election.ClosesAt.ToUnixTimeMilliseconds(),
                    election.Ballots,
                    place.Elector && await grains.GetGrain<IVirtualBranchGrain>(id).HasVoted(actor.Member),
                    election.Candidates.Contains(actor.Member),
                    [.. election.Candidates.Select(c => new CandidateView(c, NameOf(c) ?? ""))]
                )
                : null
        );
    }

    private static async Task<Answer<JoinRequestsView>> Requests(
        string id,
        Acting acting,
        VirtualQueries queries,
        string? after,
        CancellationToken cancellation
    )
    {
        var row = await Open(id, queries, cancellation);
        if (
            (
                row is null ? CommonRefusals.NotFound
                : row.Secretary != acting.Actor.Member ? VirtualRefusals.LeaderOnly
                : null
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        var rows = await queries.Requests(id, Moment(after), cancellation);
        return new JoinRequestsView(
            rows,
            rows.Count == Paging.Default ? rows[^1].At.ToString(CultureInfo.InvariantCulture) : null
        );
    }

    /// <summary>The roster: all of it for its leader; the officers in charge see a name as its member chose.</summary>
    /// <param name="after">
    /// Joining moment and, for the leader, member of the last row shown: <c>1700000000000.m-1</c>.
    /// </param>
    private static async Task<Answer<VirtualMembersView>> Members(
        string id,
        Acting acting,
        VirtualQueries queries,
        Showing showing,
        string? q,
        string? after,
        CancellationToken cancellation
    )
    {
        if (await Open(id, queries, cancellation) is not { } row)
        {
            return CommonRefusals.NotFound;
        }

        var actor = acting.Actor;
        var leads = row.Secretary == actor.Member;
        if (
            (
                !leads && !row.IsSupervisedBy(actor) ? VirtualRefusals.LeaderOnly
                : q?.Length > Shape.MaxId || after?.Length > Shape.MaxId ? CommonRefusals.Invalid
                : null
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        var (word, mark) = (PlainText.Clean(q), after?.Split('.', 2) ?? []);
        var rows = await queries.Roster(
            id,
            word,
            mark.Length == 2 ? Moment(mark[0]) : 0,
            leads && mark.Length == 2 && Shape.Id(mark[1]) ? mark[1] : "",
            cancellation: cancellation
        );
        // It stands right below who is in charge of it: its county or, from the central queue, the root.
        var path = (row.CountyPath ?? actor.Path[..(actor.Path.IndexOf('/', 1) + 1)]) + id + "/";
        showing.ReadAs(new ListReader(actor, path) { KeepsList = leads });
        showing.LogAccessTo([id], string.IsNullOrEmpty(q) ? "" : "search");
        // Whoever looks for a name is not told either that there is one.
        var shown = word.Length == 0 ? rows : (await showing.Get(rows)).Where(static it => it.Name.Length > 0);
        return new VirtualMembersView(
            [.. shown],
            rows.Count < Paging.Default
                ? null
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"{rows[^1].Since + (leads ? 0 : 1)}.{(leads ? rows[^1].Member : "")}"
                )
        );
    }

    private static async Task<Answer<RegisterView>> Register(
        NodeKind kind,
        string? q,
        string? county,
        string? after,
        VirtualQueries queries,
        CancellationToken cancellation
    )
    {
        if (q?.Length > Shape.MaxId || county?.Length > Shape.MaxId)
        {
            return CommonRefusals.Invalid;
        }

        var rows = await queries.ListPublic(
            kind,
            PlainText.Clean(q),
            Shape.Id(county) ? county : null,
            await After(queries, after, cancellation),
            Page,
            cancellation
        );
        return new RegisterView(
            [
                .. rows.Select(static row => new RegisterLineView(
                    row.Id,
                    row.Name,
                    row.Topic,
                    row.CountyName,
                    row.FoundedAt,
                    SizeBand.Get(row.Members)
                )),
            ],
            rows.Count == Page ? rows[^1].Id : null
        );
    }

    /// <summary>One that has ended, or never was, does not exist.</summary>
    private static async Task<VirtualBranchRow?> Open(
        string id,
        VirtualQueries queries,
        CancellationToken cancellation
    ) => OutsideTree.IsId(id) && await queries.Row(id, cancellation) is { IsRunning: true } row ? row : null;

    private static async Task<VirtualSummary?> After(
        VirtualQueries queries,
        string? after,
        CancellationToken cancellation
    ) => OutsideTree.IsId(after) ? await queries.Find(after, cancellation) : null;

    private static long Moment(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var ms)
        && ms < VirtualQueries.MaxMoment
            ? ms
            : 0;
}

/// <summary>How large a virtual branch is, as strangers are told: never the number itself.</summary>
internal static class SizeBand
{
    private static readonly (int From, string Band)[] Bands =
    [
        (50_000, "50000+"),
        (10_000, "10000-49999"),
        (1_000, "1000-9999"),
        (200, "200-999"),
        (50, "50-199"),
        (10, "10-49"),
        (0, "1-9"),
    ];

    public static string Get(int members) => Bands.First(band => members >= band.From).Band;
}

/// <summary>One line of the public register: no member, no number of members.</summary>
internal sealed record RegisterLineView(
    string Id,
    string Name,
    string Topic,
    string? County,
    long FoundedAt,
    string Size
);

/// <summary>A page of the register; <paramref name="Next"/> continues it.</summary>
internal sealed record RegisterView(RegisterLineView[] Branches, string? Next);

/// <summary>For the officers in charge. <paramref name="Queue"/>: they see the central queue too.</summary>
internal sealed record SupervisedPageView(bool Queue, IReadOnlyList<VirtualSummary> Branches, string? Next);

/// <summary>Every version of the texts, the newest first, and how many a new one of each concerns.</summary>
internal sealed record TextVersionsView(long Members, long Secretaries, IReadOnlyList<SignedText> Versions);

/// <summary>The caller's own. <paramref name="Most"/>: of each kind that a member may be in.</summary>
internal sealed record OwnVirtualsView(int Most, IReadOnlyList<OwnVirtual> Branches);

/// <summary>How the caller stands to it.</summary>
/// <param name="InCharge">An officer of its county, or of the root while it is in the central queue.</param>
/// <param name="MustSign">A text in force is not signed.</param>
internal sealed record VirtualMineView(
    bool Member,
    bool Requested,
    bool Leads,
    bool InCharge,
    bool Offered,
    bool MustSign,
    bool MaySummon,
    long Rules,
    long Pledge
);

/// <summary>A running election as its members see it.</summary>
internal sealed record ElectionView(
    string Cause,
    long OpenedAt,
    long ClosesAt,
    int Ballots,
    bool Voted,
    bool Stands,
    CandidateView[] Candidates
);

internal sealed record CandidateView(string Member, string Name);

/// <summary>A virtual branch or life group. What members alone may know is left out for others.</summary>
internal sealed record VirtualView(
    string Id,
    NodeKind Kind,
    string Name,
    string Topic,
    string About,
    County? County,
    long FoundedAt,
    VirtualState State,
    string? Reason,
    string Size,
    bool OpenJoining,
    bool MemberSummons,
    VirtualMineView Mine,
    int? Members,
    int? Requests,
    string? Leader,
    string? Heir,
    long? SeenAt,
    ElectionView? Election
);

internal sealed record JoinRequestsView(IReadOnlyList<JoinRequest> Requests, string? Next);

internal sealed record VirtualMembersView(VirtualMember[] Members, string? Next);

internal sealed record CountiesView(County? Suggested, IReadOnlyList<County> Counties);

/// <summary>What a command answers.</summary>
internal sealed record VirtualDoneView(string Result);
