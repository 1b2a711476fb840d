using Microsoft.Extensions.Options;
using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>
/// Publishes a new version of a text that members sign. Without <paramref name="EffectiveAt"/> it is in force at once.
/// </summary>
public sealed record PublishText(
    string? Document,
    long Version,
    [Text(60)] string? TitleZh,
    [Text(60)] string? TitleEn,
    [Text(10_000, Lines = true)] string? TextZh,
    [Text(10_000, Lines = true)] string? TextEn,
    [Optional] long? EffectiveAt
);

/// <summary>
/// Founds virtual branches (id <c>v-…</c>) and life groups (id <c>l-…</c>), and publishes the texts that their members
/// sign. It is also the background job that calls each <see cref="VirtualBranchGrain"/> whose deadline has passed.
/// </summary>
public sealed class VirtualService(
    VirtualQueries queries,
    IOrganisationStore organisation,
    CommandRunner commands,
    TimeProvider clock,
    IOptions<VirtualBranchOptions> options
) : IFeature, IJob
{
    public const string NoticeKind = "virtual-branch";

    /// <summary>How many grains one run of the job calls. The others wait for the next run.</summary>
    private const int MaxBranchesPerRun = 200;

    public JobInfo Info { get; } =
        new("virtual-branches", "处理虚拟党支部的到期事项", "Act on deadlines of virtual branches");

    /// <summary>Calls the branches whose secretary may be inactive or whose election is over.</summary>
    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var node in await queries.Due(now, MaxBranchesPerRun, cancellation))
        {
            await JobTurn.RunInBackground(grains.GetGrain<IVirtualBranchGrain>(node).Tick);
        }
    }

    /// <summary>
    /// Publishes a new version of a text. Only officers of the root may. The version number must be the next one, so a
    /// retry cannot publish twice.
    /// </summary>
    public async Task<Refusal?> Publish(Actor actor, PublishText request)
    {
        if (Rights.AuthorizeOperator(actor) is not null)
        {
            return RightRefusals.OperatorOnly;
        }

        var now = clock.Now();
        // This is the newest version, even if it is not in force yet.
        var current = (await queries.Texts(DateTimeOffset.MaxValue)).FirstOrDefault(t =>
            t.Document == request.Document
        );
        // Required returns null for a text that is empty or too long.
        string?[] titles = [Texts.Required(() => request.TitleZh), Texts.Required(() => request.TitleEn)];
        string?[] bodies = [Texts.Required(() => request.TextZh), Texts.Required(() => request.TextEn)];
        if (current is null || request.Version != current.Version + 1 || titles.Contains(null) || bodies.Contains(null))
        {
            return VirtualRefusals.Text;
        }

        // A time that is missing, past or not valid means now.
        var from = Math.Max(
            request.EffectiveAt is { } at and < VirtualQueries.MaxMoment ? at : 0,
            now.ToUnixTimeMilliseconds()
        );
        var refusal = await commands.Run(
            new Changes()
                .Must(
                    $"""
                    insert into signed_text (document, version, title_zh, title_en, text_zh, text_en, sha256,
                        effective_at, published_by)
                    values ({current.Document}, {request.Version}, {titles[0]}, {titles[1]}, {bodies[0]}, {bodies[1]},
                        {SignedText.Hash(bodies[0]!, bodies[1]!)}, {from}, {actor.Member})
                    """
                )
                .Audit(VirtualActions.Publish, current.Document, $"version {request.Version}"),
            actor.Member
        );
        return refusal == CommonRefusals.Overtaken ? VirtualRefusals.Text : refusal;
    }

    /// <summary>
    /// Returns the writes that create a branch with its first members, who sign the given versions of the texts. The
    /// first member leads it.
    /// </summary>
    public static IEnumerable<RelationWrite> CreateWrites(
        VirtualBranchRow row,
        IReadOnlyList<(string Member, DateTimeOffset At)> roster,
        long rules,
        long pledge,
        int max
    )
    {
        var changes = new Changes()
            .Must(
                $"""
                insert into node (id, parent, kind, name, path, created_at)
                    values ({row.Node}, null, {row.Kind}, {row.Name}, {row.Path}, {row.FoundedAt})
                """
            )
            .Must(
                $"""
                insert into virtual_branch (node, founder, founded_at, topic, about, county, state, reason,
                    open_joining, member_summons,
                    members, heir, seen_at, election, due_at, version)
                values ({row.Node}, {row.Founder}, {row.FoundedAt}, {row.Topic}, {row.About}, {row.County}, {row.State},
                    null, {row.OpenJoining},
                    {row.MemberSummons}, {row.Members}, null, {row.SeenAt}, null, {row.DueAt}, {row.Version})
                """
            );
        foreach (var (member, at) in roster)
        {
            changes.Join(row.Node, row.Kind, member, at, max).Sign(row, member, SignedText.Rules, rules, at);
        }

        return changes
            .TransferLeaderOffice(row, roster[0].Member, row.FoundedAt)
            .Sign(row, roster[0].Member, SignedText.Pledge, pledge, row.FoundedAt)
            .Writes;
    }

    /// <summary>Validates a request to found a branch, and returns a refusal or the changes to commit.</summary>
    internal async Task<Changes> Found(string id, Actor actor, FoundVirtual found, DateTimeOffset now)
    {
        var (kind, me, maxMemberships) = (OutsideTree.KindOf(id), actor.Member, options.Value.Most);
        var (name, topic, about) = VirtualRules.CleanTexts(found.Name, found.Topic, found.About);
        var texts = await queries.Texts(now);
        bool Signs(string document, long version) =>
            kind == NodeKind.LifeGroup || texts.Any(t => t.Document == document && t.Version == version);
        var refusal = VirtualRules.AuthorizeBelonging(kind, actor, options.Value)
            ?? VirtualRules.AuthorizeLeader(kind, actor)
            ?? VirtualRules.ValidateTexts(name, topic, about)
            ?? (
                !Signs(SignedText.Rules, found.Rules) || !Signs(SignedText.Pledge, found.Pledge) ? VirtualRefusals.Texts
                : found.County is { } county && !await IsCounty(county) ? VirtualRefusals.County
                : (await queries.GetStatus(id, me)).Memberships >= maxMemberships ? VirtualRefusals.TooMany
                : null
            );
        if (refusal is not null)
        {
            return refusal;
        }

        // Any member may summon a gathering until the leader switches that off.
        var row = new VirtualBranchRow(
            Node: id,
            kind,
            name,
            Founder: me,
            FoundedAt: now,
            topic,
            about,
            County: kind == NodeKind.Virtual ? found.County : null,
            CountyPath: null,
            VirtualState.Active,
            Reason: null,
            found.OpenJoining,
            MemberSummons: true,
            Members: 1,
            Secretary: me,
            Heir: null,
            SeenAt: now,
            DueAt: now + options.Value.SilentAfter,
            Version: 1
        );
        return new Changes()
            .Write(CreateWrites(row, [(me, now)], found.Rules, found.Pledge, maxMemberships))
            .Audit(VirtualActions.Found, id, $"rules {found.Rules}, pledge {found.Pledge}")
            .Push(me, NoticeKind, id)
            .NotifyParticipation(id)
            .Answer("founded");
    }

    internal async Task<bool> IsCounty(string node) =>
        await organisation.Node(node, default) is { Kind: NodeKind.Committee };
}
